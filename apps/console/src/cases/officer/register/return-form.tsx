import { Button, Group, NativeSelect, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { exampleDay } from '../../../shared/form/typed-day.js';
import { useFacts } from '../../../shared/facts/facts.js';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { Card } from '../../../shared/ui/card.js';
import { useCountries } from '../../../shared/ui/countries.js';
import { StartAgain } from '../../../shared/form/start-again.js';
import { useEdits } from '../../../shared/form/use-edits.js';
import { LanguageSelect } from '../../../shared/ui/language-select.js';
import { CheckedForm } from '../../../shared/form/checked-form.js';
import { SideNote } from '../../../shared/ui/notes.js';
import { RegionSelect } from '../../../shared/ui/region-fields.js';
import { SearchedSelect } from '../../../shared/ui/searched-select.js';
import { EarliestDaysOfNewReturn } from '../../journey/earliest-days.js';
import { Companions } from './companions.js';
import { mayBeShort, withNationalities } from './return-form-values.js';
import type { ReturnFormValues } from './return-form-values.js';

const BASES = ['voluntary', 'assisted-voluntary', 'forced'] as const;

interface Props {
  /** The key under which the form's draft is stored. */
  readonly name: string;
  readonly initial: ReturnFormValues;
  readonly error: unknown;
  readonly isSending: boolean;
  readonly register: (typed: ReturnFormValues) => Promise<unknown>;
  readonly keep: (typed: ReturnFormValues) => Promise<unknown>;
}

interface FieldsProps {
  readonly typed: ReturnFormValues;
  readonly error: unknown;
  readonly type: (typed: ReturnFormValues) => void;
}

type Labelled = 'given' | 'family' | 'birthDate' | 'destinationCountry' | 'returnBasis' | 'earliest' | 'latest' | 'system' | 'number';

function useFields({ typed, error, type }: FieldsProps) {
  const { t } = useTranslation('officer');
  const { nameOf, answerOf } = useFacts();
  const bound = (key: Labelled | 'gender' | 'identificationStatus', pointer: string) => ({
    value: typed[key],
    error: fieldError(error, pointer),
    onChange: (event: { readonly currentTarget: { readonly value: string } }) => type({ ...typed, [key]: event.currentTarget.value }),
  });
  return {
    field: (key: Labelled, pointer: string) => ({ ...bound(key, pointer), label: t(`register.${key}`) }),
    choice: (fact: 'gender' | 'identificationStatus', values: readonly string[]) => ({
      ...bound(fact, `#/facts/${fact}`),
      label: nameOf(fact),
      data: [{ value: '', label: t('unknown') }, ...values.map((value) => ({ value, label: answerOf(value) }))],
    }),
  };
}

function PlannedReturnFields(props: FieldsProps) {
  const { typed, error, type } = props;
  const { t } = useTranslation('officer');
  const { nameOf } = useFacts();
  const { field } = useFields(props);
  const countries = useCountries();
  const [thisYear] = useState(() => new Date().getFullYear());
  return (
    <Card title={t('register.return')}>
      <SimpleGrid cols={{ base: 1, sm: 2 }}>
        <NativeSelect
          {...field('destinationCountry', '#/facts/destinationCountry')}
          data={[{ value: '', label: t('unknown') }, ...countries]}
          onChange={({ currentTarget }) => type({ ...typed, destinationCountry: currentTarget.value, destinationRegion: '' })}
        />
        <div>
          {typed.destinationCountry !== '' && (
            <RegionSelect
              country={typed.destinationCountry}
              label={nameOf('destinationRegion')}
              error={fieldError(error, '#/facts/destinationRegion')}
              unknown={t('unknown')}
              none=""
              value={typed.destinationRegion}
              onChange={(destinationRegion) => type({ ...typed, destinationRegion })}
            />
          )}
        </div>
        <TextInput type="date" data-date="earliest" {...field('earliest', '#/travelWindow/earliest')} />
        <TextInput
          type="date"
          data-date="latest"
          {...field('latest', '#/travelWindow/latest')}
          description={t('register.one-day')}
          inputWrapperOrder={['label', 'input', 'description', 'error']}
        />
        <NativeSelect
          {...field('returnBasis', '#/facts/returnBasis')}
          data={[{ value: '', label: t('unknown') }, ...BASES.map((value) => ({ value, label: t(`basis.${value}`) }))]}
        />
      </SimpleGrid>
      <Suspense>
        <EarliestDaysOfNewReturn
          returnBasis={typed.returnBasis}
          mayBeShort={mayBeShort(typed, thisYear)}
          latest={typed.latest || typed.earliest}
        />
      </Suspense>
    </Card>
  );
}

export function ReturnForm({ name, initial, error, isSending, register, keep }: Props) {
  const { t, i18n } = useTranslation(['officer', 'tasks']);
  const { nameOf } = useFacts();
  const { values: typed, change: type, clear: clearDraft } = useEdits(name, initial);
  const { field, choice } = useFields({ typed, error, type });
  const countries = useCountries();
  const send = (to: (typed: ReturnFormValues) => Promise<unknown>): void => {
    to(typed).then(clearDraft, () => undefined); // The error is shown below.
  };
  return (
    <CheckedForm error={error} onSubmit={() => send(register)}>
      <Stack maw={880}>
        <SideNote>{t('register.explained')}</SideNote>
        <StartAgain name={name} />
        <Card title={t('register.person')}>
          <SimpleGrid cols={{ base: 1, sm: 3 }}>
            <TextInput {...field('given', '#/persons/0/identity/names/0/given')} />
            <TextInput {...field('family', '#/persons/0/identity/names/0/family')} />
            <TextInput {...field('birthDate', '#/persons/0/identity/birthDate')} placeholder={exampleDay('1998-04-30', i18n.language)} />
          </SimpleGrid>
          {typed.full !== '' && typed.given === '' && typed.family === '' && (
            <Text>
              {t('register.full')}: <bdi>{typed.full}</bdi>
            </Text>
          )}
          <SimpleGrid cols={{ base: 1, sm: 2 }} mt="xs">
            <NativeSelect {...choice('gender', FACTS.gender.values)} />
            <SearchedSelect
              label={nameOf('nationalities')}
              error={fieldError(error, '#/facts/nationalities')}
              data={countries}
              value={typed.nationalities}
              onChange={(nationalities) => type(withNationalities(typed, nationalities))}
            />
            <NativeSelect {...choice('identificationStatus', FACTS.identificationStatus.values)} />
            <LanguageSelect
              label={t('register.languages')}
              error={fieldError(error, '#/facts/languages')}
              value={typed.languages === '' ? [] : typed.languages.split(',')}
              onChange={(codes) => type({ ...typed, languages: codes.join(',') })}
            />
          </SimpleGrid>
        </Card>
        <Card title={t('tasks:register.dependants')}>
          <Companions typed={typed} error={error} type={type} />
        </Card>
        <PlannedReturnFields typed={typed} error={error} type={type} />
        <Card title={t('register.file')}>
          <SimpleGrid cols={{ base: 1, sm: 2 }}>
            <TextInput {...field('system', '#/externalReferences/0/system')} />
            <TextInput {...field('number', '#/externalReferences/0/number')} />
          </SimpleGrid>
        </Card>
        <Group>
          <Button type="submit" loading={isSending}>
            {t('register.send')}
          </Button>
          <Button variant="default" disabled={isSending} onClick={() => send(keep)}>
            {t('register.keep')}
          </Button>
        </Group>
      </Stack>
    </CheckedForm>
  );
}
