import { Text } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import { Loaded } from '../../shared/ui/loading.js';
import { SideNote } from '../../shared/ui/notes.js';
import { CardList } from './card-list.js';
import type { Entry } from './entry-card.js';
import type { FoundAction } from './found.js';
import { PassageCard } from './passage-card.js';
import { UnreadPages } from './unread-pages.js';

interface Props {
  readonly country: string;
  readonly topic: Entry['topic'];
  readonly limit: number;
  /** In a list of topics, those above this one. Their passages are not repeated, and a topic without any is left out. */
  readonly above?: readonly Entry['topic'][];
  readonly action?: FoundAction | undefined;
}

/** Shows the reports' best passages on a topic. */
export function TopicPassages({ country, topic, limit, above, action }: Props) {
  const { t } = useTranslation(['information', 'terms']);
  const searchOf = (wanted: Entry['topic']) =>
    api.queryOptions('post', '/api/countries/{code}/passages/search', {
      params: { path: { code: country } },
      body: { topic: wanted, limit },
    });
  const found = useQuery(searchOf(topic));
  const shown = useQueries({ queries: (above ?? []).map(searchOf) }).flatMap(
    ({ data }) => data?.items.map(({ passageId }) => passageId) ?? [],
  );
  const isNew = ({ passageId }: { readonly passageId: string }): boolean => !shown.includes(passageId);
  const name = t(`terms:topic.${topic}`);
  const label = `${t('passages')}: ${name}`;
  return (
    <Loaded query={found}>
      {({ items, partlyRead }) => (
        <>
          {(above ?? []).length === 0 && <UnreadPages reports={partlyRead} />}
          {above === undefined && items.length === 0 && <SideNote>{t('topic.no-passage', { topic: name })}</SideNote>}
          {above !== undefined && items.some(isNew) && <Text fw={600}>{label}</Text>}
          {items.some(isNew) && (
            <CardList label={label}>
              {items.filter(isNew).map((passage) => (
                <PassageCard key={passage.passageId} passage={passage} action={action} />
              ))}
            </CardList>
          )}
        </>
      )}
    </Loaded>
  );
}
