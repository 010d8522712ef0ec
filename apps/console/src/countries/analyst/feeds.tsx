import { Alert, Anchor, Badge, Group, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { Link } from 'wouter';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { Caution, SideNote } from '../../shared/ui/notes.js';
import { TextList } from '../../shared/ui/text-list.js';

type Feed = components['schemas']['CountryFeedView'];

const COLOURS = { off: 'gray', pending: 'gray', current: 'green', failed: 'red', empty: 'red', frozen: 'red' } as const;
const COUNTRIES_SHOWN = 8;
const REFRESH_MS = 60_000;

function Waiting({ waiting: { importId, countries } }: { readonly waiting: NonNullable<Feed['waiting']> }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const names = countries.slice(0, COUNTRIES_SHOWN).map(format.country).join(', ');
  return (
    <Caution>
      <Text size="sm">{t('feed.waiting', { countries: countries.length > COUNTRIES_SHOWN ? `${names}, …` : names })}</Text>
      <Anchor component={Link} href={`/indicator-imports/${importId}`} size="sm" fw={600}>
        {t('feed.review')}
      </Anchor>
    </Caution>
  );
}

function FeedCard({ feed }: { readonly feed: Feed }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const times = [
    feed.lastSuccessAt !== null && t('feed.last', { when: format.time(feed.lastSuccessAt) }),
    feed.nextAttemptAt !== null && t('feed.next', { when: format.time(feed.nextAttemptAt) }),
  ].filter((time) => time !== false);
  return (
    <Paper component="li" withBorder p="sm">
      <Stack gap={6}>
        <Group justify="space-between">
          <Text fw={600}>{t(`source.${feed.source as 'wgi'}`, { defaultValue: feed.title })}</Text>
          <Badge variant="dot" tt="none" color={COLOURS[feed.state]}>
            {t(`feed.${feed.state}`)}
          </Badge>
        </Group>
        {times.length > 0 && <SideNote>{times.join(' · ')}</SideNote>}
        {feed.detail !== null && (
          <Alert color="red" role="note">
            <Text size="sm">{t('feed.unchanged')}</Text>
            <Text size="sm" lang="en" dir="ltr">
              {feed.detail}
            </Text>
          </Alert>
        )}
        {feed.waiting !== null && <Waiting waiting={feed.waiting} />}
        {feed.unassigned.length > 0 && (
          <Caution>
            <Text size="sm">{t('feed.unassigned')}</Text>
            <TextList size="sm" lang="en" dir="ltr" items={feed.unassigned} />
          </Caution>
        )}
      </Stack>
    </Paper>
  );
}

/** Shows the status of the scheduled feeds, and the items that await an analyst. */
export function Feeds() {
  const { t } = useTranslation('analyst');
  const feeds = api.useQuery('get', '/api/country-feeds', {}, { refetchInterval: REFRESH_MS });
  return (
    <>
      <Title order={2}>{t('feeds')}</Title>
      <Loaded query={feeds}>
        {({ items }) =>
          items.every(({ state, waiting }) => state === 'off' && waiting === null) ? (
            <Text>{t('feeds.off')}</Text>
          ) : (
            <Stack component="ul" aria-label={t('feeds')} gap="xs" m={0} p={0} style={{ listStyle: 'none' }}>
              {items.map((feed) => (
                <FeedCard key={feed.source} feed={feed} />
              ))}
            </Stack>
          )
        }
      </Loaded>
    </>
  );
}
