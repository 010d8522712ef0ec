import { List, Paper, Stack, Text, Title } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useInWords } from '../../shared/facts/in-words.js';
import { KnownPerson } from '../oversight/known-person.js';
import type { Known } from '../oversight/known-person.js';
import { OWN_FACTS, useWho } from '../travellers/who-travels.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';

/** As they would be registered: without a reference yet. */
interface Person extends Readonly<Partial<Record<(typeof OWN_FACTS)[number] | 'ageBand', string>>> {
  readonly role: string;
  readonly relation?: string;
  readonly identity?: Known;
}

/** Facts by their names, with the answers in words. */
function Said({ facts }: { readonly facts: Readonly<Record<string, unknown>> }) {
  const { nameOf } = useFacts();
  const inWords = useInWords();
  return Object.entries(facts).map(([fact, answer]) => (
    <List.Item key={fact}>
      {nameOf(fact)}: {inWords(fact, answer)}
    </List.Item>
  ));
}

const OF_PERSON: readonly string[] = ['ageBand', ...OWN_FACTS];

function Persons({ persons }: { readonly persons: readonly Person[] }) {
  const everybody = persons.map((person, index) => ({ ageBand: 'unknown', ...person, personRef: String(index) }));
  const whoIs = useWho(everybody);
  return everybody.map((person) => (
    <div key={person.personRef}>
      {everybody.length > 1 && <Text>{whoIs(person)}</Text>}
      <KnownPerson known={person.identity ?? {}} />
      <List>
        <Said facts={Object.fromEntries(Object.entries(person).filter(([name, said]) => OF_PERSON.includes(name) && said !== 'unknown'))} />
      </List>
    </div>
  ));
}

/** One row: who it says somebody is, and what it says of the return. */
function ReadRow({ read }: { readonly read: components['schemas']['ReadRowView'] }) {
  const { t } = useTranslation('imports');
  const format = useFormat();
  const { row, externalReferences, travelWindow, facts, persons } = read;
  return (
    <Paper component="li" withBorder p="sm">
      <Text fw={600}>
        {t('row')} {format.number(row)}
      </Text>
      <Persons persons={persons as unknown as readonly Person[]} />
      <List>
        {externalReferences.map(({ system, number }) => (
          <List.Item key={system}>
            {t('first.number')}: <bdi>{number}</bdi>
          </List.Item>
        ))}
        {travelWindow !== null && (
          <List.Item>
            {t('first.travel')}: {format.days(travelWindow.earliest, travelWindow.latest)}
          </List.Item>
        )}
        <Said facts={facts} />
      </List>
    </Paper>
  );
}

/** A column that was taken for another is seen here, before anybody is registered with it. */
export function FirstRows({ jobId }: { readonly jobId: string }) {
  const { t } = useTranslation('imports');
  // Not a moment longer in the page than it is shown.
  const found = api.useQuery('get', '/api/jobs/intake/{jobId}/first-rows', { params: { path: { jobId } } }, { gcTime: 0 });
  return (
    <section aria-labelledby="first-rows">
      <Title order={2} id="first-rows" mb="xs">
        {t('first')}
      </Title>
      <Text mb="xs">{t('first.explained')}</Text>
      <Loaded query={found}>
        {({ items }) => (
          <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
            {items.map((read) => (
              <ReadRow key={read.row} read={read} />
            ))}
          </Stack>
        )}
      </Loaded>
    </section>
  );
}
