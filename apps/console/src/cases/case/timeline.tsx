import { Button, Timeline as Entries, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import { EntryDetail, useEntryTitle } from '../history/entry.js';
import type { Entry } from '../history/entry.js';
import { Loaded } from '../../shared/ui/loading.js';

interface Props {
  readonly caseRef: string;
  /** Renders the retraction control below each entry that the user can retract. */
  readonly takeBack?: (entry: Entry) => ReactNode;
}

/** Shows the case history, newest first: who did what, when and why, and what changed. */
export function Timeline({ caseRef, takeBack }: Props) {
  const { t } = useTranslation('history');
  const headingOf = useEntryTitle();
  const timeline = api.useInfiniteQuery(
    'get',
    '/api/returns/{caseRef}/timeline',
    { params: { path: { caseRef }, query: { limit: 20, newestFirst: true } } },
    BY_CURSOR,
  );
  return (
    <section aria-labelledby="timeline">
      <Title order={2} id="timeline" mb="md">
        {t('title')}
      </Title>
      <Loaded query={timeline}>
        {({ pages }) => (
          <Entries bulletSize={14} lineWidth={2}>
            {pages.flatMap(({ entries, retractable }) =>
              entries.map((entry) => (
                <Entries.Item key={entry.id} title={headingOf(entry)}>
                  <EntryDetail entry={entry} />
                  {retractable.includes(entry.id) && takeBack?.(entry)}
                </Entries.Item>
              )),
            )}
          </Entries>
        )}
      </Loaded>
      {timeline.hasNextPage && (
        <Button variant="default" mt="sm" loading={timeline.isFetchingNextPage} onClick={() => void timeline.fetchNextPage()}>
          {t('earlier')}
        </Button>
      )}
    </section>
  );
}
