import { List, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { EntryDetail, useEntryTitle } from './entry.js';
import type { Entry } from './entry.js';

const MAX_ENTRIES = 50;

export const useRecentHistory = (caseRef: string, enabled = true) =>
  api.useQuery(
    'get',
    '/api/returns/{caseRef}/timeline',
    { params: { path: { caseRef }, query: { limit: MAX_ENTRIES, newestFirst: true } } },
    { enabled },
  );

interface Props {
  readonly caseRef: string;
  readonly isMeant: (entry: Entry) => boolean;
  /** Shown instead of "Nothing" when no entry matches but something is known to have happened. */
  readonly otherwise?: ReactNode;
}

/** Lists the case's recent history entries that match `isMeant`. */
export function RecentHistory({ caseRef, isMeant, otherwise }: Props) {
  const { t } = useTranslation('history');
  const headingOf = useEntryTitle();
  const timeline = useRecentHistory(caseRef);
  return (
    <Loaded query={timeline}>
      {({ entries }) => {
        const matching = entries.filter(isMeant);
        if (matching.length === 0) return <Text size="sm">{otherwise ?? t('nothing')}</Text>;
        return (
          <List size="sm" spacing="xs">
            {matching.map((entry) => (
              <List.Item key={entry.id}>
                <Text size="sm" fw={600}>
                  {headingOf(entry)}
                </Text>
                <EntryDetail entry={entry} />
              </List.Item>
            ))}
          </List>
        );
      }}
    </Loaded>
  );
}
