import { Button, Fieldset, Group, NativeSelect, Radio, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { exampleDay } from '../../../shared/form/typed-day.js';
import { useFacts } from '../../../shared/facts/facts.js';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { Relation } from '../../travellers/relation.js';
import { NO_COMPANION } from './return-form-values.js';
import type { Companion, ReturnFormValues } from './return-form-values.js';

interface CompanionFieldsProps {
  readonly companion: Companion;
  /** The index in the request's list of persons, where the principal is 0. */
  readonly position: number;
  readonly error: unknown;
  readonly change: (companion: Companion) => void;
  readonly remove: (() => void) | undefined;
}

function CompanionFields({ companion, position, error, change, remove }: CompanionFieldsProps) {
  const { t, i18n } = useTranslation(['tasks', 'officer']);
  const { nameOf, answerOf } = useFacts();
  const field = (name: keyof Companion, pointer: string) => ({
    value: companion[name],
    error: fieldError(error, `#/persons/${String(position)}/${pointer}`),
    onChange: ({ currentTarget }: { currentTarget: { value: string } }) => change({ ...companion, [name]: currentTarget.value }),
  });
  return (
    <Fieldset legend={t('register.companion', { number: position })}>
      <SimpleGrid cols={{ base: 1, sm: 3 }}>
        <TextInput {...field('given', 'identity/names/0/given')} label={t('officer:register.given')} />
        <TextInput {...field('family', 'identity/names/0/family')} label={t('officer:register.family')} />
        <TextInput
          {...field('birthDate', 'identity/birthDate')}
          label={t('officer:register.birthDate')}
          placeholder={exampleDay('2019-04-30', i18n.language)}
        />
        <Relation value={companion.relation} onChange={(relation) => change({ ...companion, relation })} />
        <NativeSelect
          {...field('gender', 'gender')}
          label={nameOf('gender')}
          data={[{ value: '', label: t('officer:unknown') }, ...FACTS.gender.values.map((value) => ({ value, label: answerOf(value) }))]}
        />
      </SimpleGrid>
      {remove !== undefined && (
        <Button mt="sm" size="xs" variant="default" onClick={remove}>
          {t('register.remove')}
        </Button>
      )}
    </Fieldset>
  );
}

interface Props {
  readonly typed: ReturnFormValues;
  readonly error: unknown;
  readonly type: (typed: ReturnFormValues) => void;
}

/** Asks who travels with the person. Until this is answered, the review assumes that children may be travelling too. */
export function Companions({ typed, error, type }: Props) {
  // Loads the translations for relationships now, so that the form does not vanish when that field first appears.
  const { t } = useTranslation(['tasks', 'officer', 'travellers']);
  const { companions, accompanying, listed } = typed;
  const list = (next: readonly Companion[]): void => type({ ...typed, accompanying: next });
  if (listed > 0) return <Text>{t('register.listed', { number: listed })}</Text>;
  return (
    <Stack>
      <Radio.Group
        label={t('register.companions')}
        value={companions || 'unknown'}
        onChange={(value) => type({ ...typed, companions: value })}
      >
        <Group mt="xs" gap="lg">
          <Radio value="alone" label={t('travels-alone')} />
          <Radio value="others" label={t('register.with-others')} />
          <Radio value="unknown" label={t('officer:unknown')} />
        </Group>
      </Radio.Group>
      {companions === 'others' && (
        <>
          {accompanying.map((companion, index) => (
            <CompanionFields
              key={index}
              companion={companion}
              position={index + 1}
              error={error}
              change={(changed) => list(accompanying.with(index, changed))}
              remove={accompanying.length > 1 ? () => list(accompanying.toSpliced(index, 1)) : undefined}
            />
          ))}
          <Button variant="default" w="fit-content" onClick={() => list([...accompanying, NO_COMPANION])}>
            {t('register.add')}
          </Button>
        </>
      )}
    </Stack>
  );
}
