import { Button, Fieldset, Group, NativeSelect, SimpleGrid, Stack, Text, TextInput } from '@mantine/core';
import { useTranslation } from 'react-i18next';
import { fieldError } from '../../../shared/refusals/refusal.js';
import { useCountries } from '../../../shared/ui/countries.js';
import { useKeptOver } from '../../../shared/ui/merged-form-state.js';
import { LanguageSelect } from '../../../shared/ui/language-select.js';
import { ProblemNotice } from '../../../shared/ui/problem-notice.js';
import { LISTED } from './typed-return.js';
import type { Typed } from './typed-return.js';

const BASES = ['voluntary', 'assisted-voluntary', 'forced'] as const;

interface Props {
  /** Under which what is typed is found again. */
  readonly name: string;
  readonly initial: Typed;
  readonly error: unknown;
  readonly isSending: boolean;
  readonly register: (typed: Typed) => Promise<unknown>;
  readonly keep: (typed: Typed) => Promise<unknown>;
}

export function ReturnForm({ name, initial, error, isSending, register, keep }: Props) {
  const { t } = useTranslation(['officer', 'travellers']);
  const [typed, type, forget] = useKeptOver(name, initial);
  const countries = useCountries();
  const field = (key: Exclude<keyof Typed, 'companions' | 'full'>, pointer: string) => ({
    label: t(`register.${key}`),
    value: typed[key],
    error: fieldError(error, pointer),
    onChange: (event: { readonly currentTarget: { readonly value: string } }) => type({ ...typed, [key]: event.currentTarget.value }),
  });
  const send = (to: (typed: Typed) => Promise<unknown>): void => {
    to(typed).then(forget, () => undefined); // shown below
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        send(register);
      }}
    >
      <Stack>
        <Text>{t('register.explained')}</Text>
        <Fieldset legend={t('register.person')}>
          <SimpleGrid cols={{ base: 1, sm: 3 }}>
            <TextInput {...field('given', '#/persons/0/identity/names/0/given')} />
            <TextInput {...field('family', '#/persons/0/identity/names/0/family')} />
            <TextInput {...field('birthDate', '#/persons/0/identity/birthDate')} placeholder="1998-04-30" />
          </SimpleGrid>
          {typed.full !== '' && typed.given === '' && typed.family === '' && (
            <Text mt="md">
              {t('register.full')}: <bdi>{typed.full}</bdi>
            </Text>
          )}
          {typed.companions !== LISTED && (
            <NativeSelect
              mt="md"
              label={t('travellers:ask')}
              description={t('travellers:ask.explained')}
              value={typed.companions}
              data={[
                { value: '', label: t('travellers:ask.unknown') },
                { value: 'alone', label: t('travellers:say-alone') },
              ]}
              onChange={({ currentTarget }) => type({ ...typed, companions: currentTarget.value })}
            />
          )}
        </Fieldset>
        <Fieldset legend={t('register.return')}>
          <SimpleGrid cols={{ base: 1, sm: 2 }}>
            <NativeSelect
              {...field('destinationCountry', '#/facts/destinationCountry')}
              data={[{ value: '', label: t('unknown') }, ...countries]}
            />
            <NativeSelect
              {...field('returnBasis', '#/facts/returnBasis')}
              data={[{ value: '', label: t('unknown') }, ...BASES.map((value) => ({ value, label: t(`basis.${value}`) }))]}
            />
            <TextInput type="date" {...field('earliest', '#/travelWindow/earliest')} />
            <TextInput type="date" {...field('latest', '#/travelWindow/latest')} />
            <LanguageSelect
              label={t('register.languages')}
              description={t('register.languages-explained')}
              error={fieldError(error, '#/facts/languages')}
              value={typed.languages === '' ? [] : typed.languages.split(',')}
              onChange={(codes) => type({ ...typed, languages: codes.join(',') })}
            />
          </SimpleGrid>
        </Fieldset>
        <Fieldset legend={t('register.file')}>
          <SimpleGrid cols={{ base: 1, sm: 2 }}>
            <TextInput {...field('system', '#/externalReferences/0/system')} />
            <TextInput {...field('number', '#/externalReferences/0/number')} />
          </SimpleGrid>
        </Fieldset>
        {error !== null && error !== undefined && <ProblemNotice error={error} isWrite />}
        <Group>
          <Button type="submit" loading={isSending}>
            {t('register.send')}
          </Button>
          <Button variant="default" onClick={() => send(keep)}>
            {t('register.keep')}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}
