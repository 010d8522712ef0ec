import { NativeSelect, TextInput } from '@mantine/core';
import { asAnswer } from '@safeguard/vocabulary/answer-labels';
import { FACTS } from '@safeguard/vocabulary/facts';
import { lazy, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { LanguageSelect } from '../../shared/ui/language-select.js';
import { Loading } from '../../shared/ui/loading.js';
import { SearchedSelect } from '../../shared/ui/searched-select.js';
import { answersTo } from './planned-return.js';
import { TraffickingPlaces } from './trafficking-places.js';
import type { TraffickingPlace } from './trafficking-places.js';

const RegionSelect = lazy(async () => ({ default: (await import('../../shared/ui/region-select.js')).RegionSelect }));

export type FactName = keyof typeof FACTS;
export type Facts = Readonly<Record<string, string | number | readonly string[] | readonly TraffickingPlace[] | undefined>>;

export interface SayFacts {
  /** What was typed, else what is on record. */
  readonly saidOf: (fact: string) => unknown;
  readonly say: (facts: Facts) => void;
}

/** What people can be asked: what follows from other facts is not, and what somebody tells of themselves is nobody's question. */
export const ASKED = (Object.keys(FACTS) as FactName[]).filter((fact) => {
  const { by, kind } = FACTS[fact];
  return kind !== 'disclosure' && !(by as readonly string[]).includes('system');
});

/** A list of which nothing is known has no entries. */
const listOf = (said: unknown): readonly unknown[] => (Array.isArray(said) ? (said as unknown[]) : []);
const orUnknown = <T,>(list: readonly T[]): readonly T[] | 'unknown' => (list.length === 0 ? 'unknown' : list);

/** What can be answered, and what another system said in a word of its own. */
function answersWith(fact: FactName, said: unknown): readonly string[] {
  const answers = answersTo(fact) ?? [];
  return said === 'unknown' || answers.includes(String(said)) ? answers : [...answers, String(said)];
}

interface Props extends SayFacts {
  readonly fact: FactName;
  readonly description?: string;
  readonly error?: unknown;
}

/** One fact, asked for as its kind wants it. "Not known" is an answer to each. */
export function FactField({ fact, saidOf, say, description, error }: Props) {
  const { t } = useTranslation(['case', 'officer']);
  const { nameOf, answerOf } = useFacts();
  const countries = useCountries();
  const said = saidOf(fact);
  const field = { label: nameOf(fact), error: fieldError(error, `#/facts/${fact}`), ...(description === undefined ? {} : { description }) };
  const codes = { ...field, value: listOf(said) as readonly string[], onChange: (all: string[]) => say({ [fact]: orUnknown(all) }) };
  const unknown = { value: 'unknown', label: t('officer:unknown') };
  const declared = FACTS[fact];
  switch (declared.kind) {
    case 'places':
      return <TraffickingPlaces places={listOf(said) as TraffickingPlace[]} say={(places) => say({ [fact]: orUnknown(places) })} />;
    case 'languages':
      return <LanguageSelect {...codes} />;
    case 'countries':
      return <SearchedSelect {...codes} data={countries} />;
    case 'set':
      return <SearchedSelect {...codes} data={declared.values.map((value) => ({ value, label: answerOf(value) }))} />;
    case 'integer':
      return (
        <TextInput
          {...field}
          type="number"
          min={0}
          max={150}
          value={typeof said === 'number' ? said : ''}
          onChange={({ currentTarget: { value } }) => say({ [fact]: value === '' ? 'unknown' : Number(value) })}
        />
      );
    case 'region': {
      const country = String(saidOf('destinationCountry'));
      return country === 'unknown' ? null : (
        <Suspense fallback={<Loading />}>
          <RegionSelect
            {...field}
            country={country}
            unknown={t('officer:unknown')}
            value={String(said)}
            onChange={(code) => say({ [fact]: code })}
          />
        </Suspense>
      );
    }
    case 'country':
      return (
        <NativeSelect
          {...field}
          value={String(said)}
          data={[unknown, ...countries]}
          // A region belongs to its country.
          onChange={({ currentTarget: { value } }) => say({ [fact]: value, destinationRegion: 'unknown' })}
        />
      );
    default:
      return (
        <NativeSelect
          {...field}
          value={String(said)}
          data={[unknown, ...answersWith(fact, said).map((value) => ({ value, label: answerOf(asAnswer(fact, value)) }))]}
          onChange={({ currentTarget }) => say({ [fact]: currentTarget.value })}
        />
      );
  }
}
