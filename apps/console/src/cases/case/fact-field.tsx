import { NativeSelect, TextInput } from '@mantine/core';
import { FACTS } from '@safeguard/vocabulary/facts';
import { useTranslation } from 'react-i18next';
import { useFacts } from '../../shared/facts/facts.js';
import { fieldError } from '../../shared/refusals/refusal.js';
import { useCountries } from '../../shared/ui/countries.js';
import { LanguageSelect } from '../../shared/ui/language-select.js';
import { Loading } from '../../shared/ui/loading.js';
import { RegionSelect } from '../../shared/ui/region-fields.js';
import { SearchedSelect } from '../../shared/ui/searched-select.js';
import { answersTo } from './planned-return.js';
import { TraffickingPlaces } from './trafficking-places.js';
import type { TraffickingPlace } from './trafficking-places.js';

export type FactName = keyof typeof FACTS;
export type Facts = Readonly<Record<string, string | number | readonly string[] | readonly TraffickingPlace[] | undefined>>;

export interface FactAccessors {
  /** Returns the draft value, or else the recorded one. */
  readonly saidOf: (fact: string) => unknown;
  readonly say: (facts: Facts) => void;
}

/** The facts that users can be asked for. Excludes derived facts, and disclosures, which only the person may volunteer. */
export const ASKABLE_FACTS = (Object.keys(FACTS) as FactName[]).filter((fact) => {
  const { by, kind } = FACTS[fact];
  return kind !== 'disclosure' && !(by as readonly string[]).includes('system');
});

/** Treats an unknown list as empty. */
const listOf = (current: unknown): readonly unknown[] => (Array.isArray(current) ? (current as unknown[]) : []);
const orUnknown = <T,>(list: readonly T[]): readonly T[] | 'unknown' => (list.length === 0 ? 'unknown' : list);

/** Returns the allowed answers, plus the current value if another system supplied a non-standard one. */
function answersWith(fact: FactName, current: unknown): readonly string[] {
  const answers = answersTo(fact) ?? [];
  return current === 'unknown' || answers.includes(String(current)) ? answers : [...answers, String(current)];
}

interface Props extends FactAccessors {
  readonly fact: FactName;
  readonly description?: string;
  readonly error?: unknown;
}

/** Renders the input that suits the fact's kind. "Not known" is always a valid answer. */
export function FactField({ fact, saidOf, say, description, error }: Props) {
  const { t } = useTranslation(['case', 'officer']);
  const { nameOf, answerOf } = useFacts();
  const countries = useCountries();
  const current = saidOf(fact);
  const field = { label: nameOf(fact), error: fieldError(error, `#/facts/${fact}`), ...(description === undefined ? {} : { description }) };
  const codes = { ...field, value: listOf(current) as readonly string[], onChange: (all: string[]) => say({ [fact]: orUnknown(all) }) };
  const unknown = { value: 'unknown', label: t('officer:unknown') };
  const declared = FACTS[fact];
  switch (declared.kind) {
    case 'places':
      return <TraffickingPlaces places={listOf(current) as TraffickingPlace[]} say={(places) => say({ [fact]: orUnknown(places) })} />;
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
          value={typeof current === 'number' ? current : ''}
          onChange={({ currentTarget: { value } }) => say({ [fact]: value === '' ? 'unknown' : Number(value) })}
        />
      );
    case 'day':
      return (
        <TextInput
          {...field}
          type="date"
          min="2000-01-01"
          max="2099-12-31"
          value={current === 'unknown' ? '' : String(current)}
          onChange={({ currentTarget: { value } }) => say({ [fact]: value === '' ? 'unknown' : value })}
        />
      );
    case 'region': {
      const country = String(saidOf('destinationCountry'));
      return country === 'unknown' ? null : (
        <RegionSelect
          {...field}
          country={country}
          unknown={t('officer:unknown')}
          value={String(current)}
          onChange={(code) => say({ [fact]: code })}
          fallback={<Loading />}
        />
      );
    }
    case 'country':
      return (
        <NativeSelect
          {...field}
          value={String(current)}
          data={[unknown, ...countries]}
          // Changing the country clears the region.
          onChange={({ currentTarget: { value } }) => say({ [fact]: value, destinationRegion: 'unknown' })}
        />
      );
    default:
      return (
        <NativeSelect
          {...field}
          value={String(current)}
          data={[unknown, ...answersWith(fact, current).map((value) => ({ value, label: answerOf(value, fact) }))]}
          onChange={({ currentTarget }) => say({ [fact]: currentTarget.value })}
        />
      );
  }
}
