import { useQuery } from '@tanstack/react-query';
import i18next from 'i18next';
import type papers from './strings/en.json';
import { directionOf } from '../../shared/app/direction.js';
import type { Language } from '../../shared/app/language.js';
import { causesIn } from '../../shared/reasons/reasons.js';
import { arrow, isolated } from '../../shared/ui/format.js';

type Key = keyof typeof papers;

/** Everything that a text needs to be written in a language other than that of the page. */
export interface Words {
  readonly language: Language;
  readonly direction: 'ltr' | 'rtl';
  readonly t: (key: Key, places?: Readonly<Record<string, string | number>>) => string;
  /** A text of another catalogue that `useWords` loads, as `namespace:key`. */
  readonly shared: (key: string, places?: Readonly<Record<string, string>>) => string;
  readonly term: (code: string) => string;
  readonly cause: (code: string) => string;
  readonly day: (value: string) => string;
  /** Of a place, as on the ticket. */
  readonly time: (value: string) => string;
  readonly way: (from: string, to: string) => string;
  readonly country: (code: string) => string;
}

function wordsIn(language: Language): Words {
  const t = i18next.getFixedT(language) as unknown as (key: string, places?: object) => string;
  const day = new Intl.DateTimeFormat(language, { dateStyle: 'long', timeZone: 'UTC' });
  const time = new Intl.DateTimeFormat(language, { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' });
  const countries = new Intl.DisplayNames(language, { type: 'region' });
  return {
    language,
    direction: directionOf(language),
    t: (key, places) => t(`papers:${key}`, places),
    shared: t,
    term: (code) => t(`terms:${code}`),
    cause: causesIn(language),
    day: (value) => day.format(new Date(`${value.slice(0, 10)}T00:00:00Z`)),
    // Beside Latin names its parts would change their places in a text that runs from the right.
    time: (value) => isolated(time.format(new Date(`${value}Z`))),
    way: (from, to) => arrow(from, to, language),
    country: (code) => countries.of(code) ?? code,
  };
}

/** Words of a language, once its catalogues are there. */
export function useWords(language: Language): Words | undefined {
  const { data } = useQuery({
    queryKey: ['words', language],
    staleTime: Infinity,
    queryFn: async () => {
      await i18next.loadNamespaces(['papers', 'reasons', 'terms', 'facts', 'case-page', 'outcome']);
      await i18next.loadLanguages(language);
      return language;
    },
  });
  return data === undefined ? undefined : wordsIn(data);
}
