import { Checkbox, Radio, Stack, Text, Title } from '@mantine/core';
import { caseNumberOf } from '@safeguard/vocabulary/case-number';
import { useTranslation } from 'react-i18next';
import { api } from '../../shared/api/client.js';
import type { components } from '../../shared/api/schema.js';
import { useMe } from '../../shared/app/person.js';
import { PersonDetails } from '../oversight/person-details.js';
import type { PersonIdentity } from '../oversight/person-details.js';
import { ProblemNotice } from '../../shared/ui/problem-notice.js';

interface PersonsProps {
  readonly persons: readonly components['schemas']['PersonToCompare'][];
  readonly chosen: string | undefined;
  readonly onChoose: (personRef: string) => void;
}

/** Shows the persons on a case. If there are several, the user chooses one. */
function Persons({ persons, chosen, onChoose }: PersonsProps) {
  const { t } = useTranslation('protection');
  const known = (identity: unknown) => <PersonDetails known={identity as PersonIdentity | null} />;
  if (persons.length === 1) return known(persons[0]?.identity);
  return (
    <Radio.Group label={t('export.whose')} value={chosen ?? null} onChange={onChoose}>
      <Stack gap="xs">
        {persons.map(({ personRef, identity, isRemoved }, index) => (
          <div key={personRef}>
            <Radio value={personRef} label={t(isRemoved ? 'export.removed' : 'export.person', { number: index + 1 })} />
            {known(identity)}
          </div>
        ))}
      </Stack>
    </Radio.Group>
  );
}

interface SamePersonProps {
  readonly caseRef: string;
  /** The cases that the user has confirmed as concerning the same person. */
  readonly added: readonly string[];
  readonly onAdd: (cases: string[]) => void;
  /** The chosen person, by case. */
  readonly whose: Readonly<Record<string, string>>;
  readonly onChoose: (caseRef: string, personRef: string) => void;
}

/**
 * Chooses the person and the cases to export. A case that is linked only by a similar name is added after the user has compared the two.
 */
export function SamePerson({ caseRef, added, onAdd, whose, onChoose }: SamePersonProps) {
  const { t } = useTranslation('protection');
  const { freshSeconds } = useMe();
  // The identities are cached only while they are shown.
  const { data: files = [], error } = api.useQuery(
    'get',
    '/api/returns/{caseRef}/subject-export/others',
    { params: { path: { caseRef } } },
    { gcTime: 0, enabled: freshSeconds > 0 },
  );
  if (error !== null) return <ProblemNotice error={error} />;
  const personsOf = ({ caseRef: of, persons }: (typeof files)[number]) => (
    <Persons key={of} persons={persons} chosen={whose[of]} onChoose={(person) => onChoose(of, person)} />
  );
  if (files.length <= 1) return files.map(personsOf);
  return (
    <section aria-labelledby="same-person">
      <Title order={3} id="same-person" mb="xs">
        {t('export.others')}
      </Title>
      <Text mb="xs">{t('export.others.explained')}</Text>
      <Checkbox.Group value={[...added]} onChange={onAdd} aria-labelledby="same-person">
        <Stack>
          {files.map((file) => (
            <div key={file.caseRef}>
              {file.caseRef === caseRef ? (
                <Text fw={600}>{t('export.this')}</Text>
              ) : (
                <Checkbox value={file.caseRef} label={t('export.add', { reference: caseNumberOf(file.caseRef) })} />
              )}
              {personsOf(file)}
            </div>
          ))}
        </Stack>
      </Checkbox.Group>
    </section>
  );
}
