import { List, Paper, Stack, Text } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useFacts } from '../../shared/facts/facts.js';
import { useAnswerText } from '../../shared/facts/answer-text.js';
import { TitledSection } from '../../shared/ui/titled-section.js';
import { PersonDetails } from '../oversight/person-details.js';
import type { PersonIdentity } from '../oversight/person-details.js';
import { INDIVIDUAL_FACTS, useTravellerLabel } from '../travellers/who-travels.js';
import { useFormat } from '../../shared/ui/format.js';
import { Loaded } from '../../shared/ui/loading.js';

/** A person as the import would register them, without a reference yet. */
interface Person extends Readonly<Partial<Record<(typeof INDIVIDUAL_FACTS)[number] | 'ageBand', string>>> {
  readonly role: string;
  readonly relation?: string;
  readonly identity?: PersonIdentity;
}

/** Lists facts by name, with their answers as text. */
function FactItems({ facts }: { readonly facts: Readonly<Record<string, unknown>> }) {
  const { nameOf } = useFacts();
  const inWords = useAnswerText();
  return Object.entries(facts).map(([fact, answer]) => (
    <List.Item key={fact}>
      {nameOf(fact)}: {inWords(fact, answer)}
    </List.Item>
  ));
}

const PERSON_FACTS: readonly string[] = ['ageBand', ...INDIVIDUAL_FACTS];

function Persons({ persons }: { readonly persons: readonly Person[] }) {
  const everybody = persons.map((person, index) => ({ ageBand: 'unknown', ...person, personRef: String(index) }));
  const travellerLabel = useTravellerLabel(everybody);
  return everybody.map((person) => (
    <div key={person.personRef}>
      {everybody.length > 1 && <Text>{travellerLabel(person)}</Text>}
      <PersonDetails known={person.identity ?? {}} />
      <List>
        <FactItems
          facts={Object.fromEntries(Object.entries(person).filter(([name, answer]) => PERSON_FACTS.includes(name) && answer !== 'unknown'))}
        />
      </List>
    </div>
  ));
}

/** Shows one row's persons and return details. */
function PreviewRow({ read }: { readonly read: components['schemas']['ReadRowView'] }) {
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
        <FactItems facts={facts} />
      </List>
    </Paper>
  );
}

/** Previews the first rows, so that a wrongly mapped column is noticed before anybody is registered. */
export function FirstRows({ jobId }: { readonly jobId: string }) {
  const { t } = useTranslation('imports');
  // The rows contain personal data, so they are cached only while shown.
  const found = api.useQuery('get', '/api/jobs/intake/{jobId}/first-rows', { params: { path: { jobId } } }, { gcTime: 0 });
  return (
    <TitledSection id="first-rows" title={t('first')}>
      <Text mb="xs">{t('first.explained')}</Text>
      <Loaded query={found}>
        {({ items }) => (
          <Stack component="ul" gap="xs" p={0} m={0} style={{ listStyle: 'none' }}>
            {items.map((read) => (
              <PreviewRow key={read.row} read={read} />
            ))}
          </Stack>
        )}
      </Loaded>
    </TitledSection>
  );
}
