import { Alert, Button, Group, Paper, SegmentedControl, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { api, BY_CURSOR } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { reasonsField } from '../../shared/form/fields.js';
import { ApiForm } from '../../shared/form/api-form.js';
import { useAllPages } from '../../shared/ui/all-pages.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';
import { isLongAgo } from '../../shared/ui/long-ago.js';
import { Confirmation } from '../../shared/ui/notes.js';
import { useRegionName } from '../../shared/ui/region-names.js';
import { InlineUserText } from '../../shared/ui/user-text.js';
import { EventForm } from './event-form.js';
import type { Entered } from './event-form.js';
import { NotInForce } from './not-in-force.js';
import { PendingEndRequest, SecondAnalyst } from './second-analyst.js';

type Event = components['schemas']['CountryEventEntryView'];

/**
 * Merges the loaded pages into one list. The warning count comes from the first page, because a later page also counts warnings that it
 * does not show.
 */
const useEvents = (query: { readonly country: string; readonly open?: string }) =>
  api.useInfiniteQuery(
    'get',
    '/api/country-events',
    { params: { query } },
    {
      ...BY_CURSOR,
      select: ({ pages }) => pages.reduce((list, { items }) => ({ ...list, items: [...list.items, ...items] })),
    },
  );

/**
 * Lists the earlier crises. A "not affected" entry names no crisis and may clear several, so the confirming analyst must know which crises
 * it clears.
 */
function CrisesBefore({ event }: { readonly event: Event }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const regionName = useRegionName();
  const events = useEvents({ country: event.country });
  useAllPages(events);
  const isBefore = ({ flag, value, recordedAt }: Event): boolean =>
    flag === 'crisisEvent' && value !== 'no' && recordedAt <= event.recordedAt;
  return (
    <Loaded query={events}>
      {({ items }) =>
        items.some(isBefore) && (
          <div role="note">
            <Text size="sm" fw={600}>
              {t('event.crises')}
            </Text>
            {items.filter(isBefore).map(({ eventId, region, from, source }) => (
              <Text key={eventId} size="sm">
                {region === null ? t('event.whole-country') : regionName(region)} · {format.day(from)} · <bdi lang="en">{source}</bdi>
              </Text>
            ))}
          </div>
        )
      }
    </Loaded>
  );
}

function EventCard({ event }: { readonly event: Event }) {
  const { t } = useTranslation(['analyst', 'terms']);
  const format = useFormat();
  const regionName = useRegionName();
  const [isEnding, setEnding] = useState(false);
  const confirm = api.useMutation('post', '/api/country-events/{eventId}/confirmation');
  const keep = api.useMutation('post', '/api/country-events/{eventId}/keeping');
  const { eventId, country, region, flag, value, source, from, until, waits, endAskedReason, endedAt, endReason } = event;
  const name = `${format.country(country)}${region === null ? '' : ` (${regionName(region)})`}: ${t(`terms:flag.${flag}`)}`;
  return (
    <Paper withBorder p="sm" component="li">
      <Group justify="space-between" align="flex-start">
        <Stack gap={2}>
          <Text fw={600}>{name}</Text>
          <Text size="sm">
            {t(`value.${value}`)} · {format.day(from)}
            {until !== null && ` – ${format.day(until)}`}
          </Text>
          <Text size="sm" c="dimmed" lang="en">
            {source}
          </Text>
          {endedAt === null && waits && <CrisesBefore event={event} />}
          {endedAt === null && waits && (
            <SecondAnalyst
              name={`${name}: ${t(`value.${value}`)}`}
              sent={confirm}
              onAgree={() => confirm.mutate({ params: { path: { eventId } } })}
            />
          )}
          {endedAt === null && endAskedReason !== null && (
            <PendingEndRequest
              name={name}
              reason={endAskedReason}
              sent={keep}
              onKeep={() => keep.mutate({ params: { path: { eventId } } })}
            />
          )}
          {endedAt !== null && (
            <Text size="sm">
              {t('ended', { when: format.day(endedAt) })} <InlineUserText text={endReason} />
            </Text>
          )}
        </Stack>
        {endedAt === null && !isEnding && (
          <Button variant="default" aria-label={`${t('end')}: ${name}`} onClick={() => setEnding(true)}>
            {t('end')}
          </Button>
        )}
      </Group>
      {isEnding && endedAt === null && (
        <ApiForm
          path="/api/country-events/{eventId}/end"
          params={{ eventId }}
          fields={reasonsField('reason', t('end.why'))}
          submit={t('end')}
          onDone={() => setEnding(false)}
        />
      )}
    </Paper>
  );
}

function EnteredNotice({ entered }: { readonly entered: Entered }) {
  const { t } = useTranslation('analyst');
  const format = useFormat();
  const { flag, value, timing, from, stands, affectedReturns } = entered;
  if (timing !== 'current') return <NotInForce entered={entered} />;
  // A crisis event outdates only the evidence written before its first day.
  if (flag === 'crisisEvent' && value !== 'no' && isLongAgo(from))
    return <Alert color="yellow">{t('entered.long-ago', { day: format.dayInWords(from) })}</Alert>;
  return <Confirmation>{stands ? t('entered', { count: format.atMost(affectedReturns) }) : t('override.waits')}</Confirmation>;
}

/** Enters and ends events that occur between two editions of the figures. Every affected open return is reviewed again. */
export function CountryEvents({ country }: { readonly country: string }) {
  const { t } = useTranslation('analyst');
  const [onlyOpen, setOnlyOpen] = useState(true);
  const [isEntering, setEntering] = useState(false);
  const [entered, setEntered] = useState<Entered>();
  const events = useEvents({ country, open: String(onlyOpen) });
  return (
    <>
      <Text>{t('events.explained')}</Text>
      {entered !== undefined && <EnteredNotice entered={entered} />}
      {!isEntering && (
        <Button variant="default" w="fit-content" onClick={() => setEntering(true)}>
          {t('enter')}
        </Button>
      )}
      {isEntering && (
        <EventForm
          country={country}
          events={events}
          onDone={(event) => {
            setEntered(event);
            setEntering(false);
          }}
          onCancel={() => setEntering(false)}
        />
      )}
      <SegmentedControl
        w="fit-content"
        aria-label={t('menu.events')}
        value={onlyOpen ? 'open' : 'all'}
        onChange={(value) => setOnlyOpen(value === 'open')}
        data={[
          { value: 'open', label: t('show.open') },
          { value: 'all', label: t('show.all') },
        ]}
      />
      <Loaded query={events}>
        {({ items }) =>
          items.length === 0 ? (
            <Text c="dimmed">{t('events.none')}</Text>
          ) : (
            <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
              {items.map((event) => (
                <EventCard key={event.eventId} event={event} />
              ))}
            </Stack>
          )
        }
      </Loaded>
      {events.hasNextPage && (
        <Button variant="default" loading={events.isFetchingNextPage} onClick={() => void events.fetchNextPage()}>
          {t('events.more')}
        </Button>
      )}
    </>
  );
}
