import { Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { useFormat } from '../../shared/ui/format.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { WorkList, WorkRow } from '../../shared/ui/work-list.js';
import { VisitStatus } from './visit-row.js';

/** One person's follow-ups that are still to be reported. They come from the to-do list's query, so they also show offline. */
export function Visits({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('partner');
  const format = useFormat();
  const due = api.useInfiniteQuery('get', '/api/follow-ups', {}, BY_CURSOR);
  useAllPages(due);
  const visits = due.data?.pages.flatMap(({ items }) => items).filter((visit) => visit.caseRef === caseRef) ?? [];
  if (visits.length === 0 && due.error === null) return null;
  return (
    <section aria-labelledby="visits">
      <Title order={2} size="h4" id="visits" mb="xs">
        {t('visits')}
      </Title>
      <QueryErrors queries={[due]} />
      <WorkList>
        {visits.map((visit) => (
          <WorkRow
            key={visit.followUpId}
            href={`/follow-ups/${visit.followUpId}`}
            title={visit.month > 0 ? t('follow-up', { time: format.span(visit.month, 'month') }) : t('report.title')}
            status={<VisitStatus visit={visit} />}
          />
        ))}
      </WorkList>
    </section>
  );
}
