import { List, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { EntryDetail, useEntryTitle } from './entry.js';
import type { Entry } from './entry.js';

const AT_MOST = 50;

export const useLatest = (caseRef: string, enabled = true) =>
  api.useQuery(
    'get',
    '/api/returns/{caseRef}/timeline',
    { params: { path: { caseRef }, query: { limit: AT_MOST, newestFirst: true } } },
    { enabled },
  );

interface Props {
  readonly caseRef: string;
  readonly isMeant: (entry: Entry) => boolean;
  /** In place of "Nothing", where something is known to have happened. */
  readonly otherwise?: ReactNode;
}

/** What happened to a case lately, as far as `isMeant` means it. */
export function Latest({ caseRef, isMeant, otherwise }: Props) {
  const { t } = useTranslation('history');
  const headingOf = useEntryTitle();
  const timeline = useLatest(caseRef);
  return (
    <Loaded query={timeline}>
      {({ entries }) => {
        const meant = entries.filter(isMeant);
        if (meant.length === 0) return <Text size="sm">{otherwise ?? t('nothing')}</Text>;
        return (
          <List size="sm" spacing="xs">
            {meant.map((entry) => (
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
