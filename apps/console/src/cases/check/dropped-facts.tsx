import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { useFormat } from '../../shared/ui/format.js';
import { QueryErrors } from '../../shared/ui/loading.js';
import { useAccountName } from '../../shared/ui/account-names.js';
import { Card } from '../../shared/ui/card.js';
import { TextList } from '../../shared/ui/text-list.js';
import { droppedFactsIn } from '../history/dropped-facts.js';

/** Tells the decider which grave facts a senior officer removed without newer evidence. The case's answers no longer show them. */
export function DroppedFacts({ caseRef }: { readonly caseRef: string }) {
  const { t } = useTranslation('case-page');
  const { nameOf } = useFacts();
  const format = useFormat();
  const accountName = useAccountName();
  const timeline = api.useInfiniteQuery(
    'get',
    '/api/returns/{caseRef}/timeline',
    { params: { path: { caseRef }, query: { limit: 200 } } },
    BY_CURSOR,
  );
  useAllPages(timeline);
  const entries = timeline.data?.pages.flatMap((page) => page.entries).filter((entry) => droppedFactsIn(entry).length > 0) ?? [];
  if (entries.length === 0) return <QueryErrors queries={[timeline]} />;
  return (
    <Card id="dropped-facts" title={t('dropped')} tone="danger">
      <TextList
        size="sm"
        items={entries.map((entry) =>
          [
            ...droppedFactsIn(entry).map((fact) => nameOf(fact)),
            format.time(entry.happenedAt),
            ...(entry.recordedBy === null ? [] : [accountName(entry.recordedBy)]),
          ].join(' · '),
        )}
      />
    </Card>
  );
}
