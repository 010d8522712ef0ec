import { directionOf } from '@safeguard/vocabulary/languages';
import type { PersonLanguage } from '@safeguard/vocabulary/languages';
import { dateLocaleOf } from '@safeguard/vocabulary/locale';
import { useQuery } from '@tanstack/react-query';
import i18next from 'i18next';
import type papers from './strings/en.json';
import { causesIn } from '../../shared/reasons/reasons.js';
import { arrow, isolated } from '../../shared/ui/format.js';

type Key = keyof typeof papers;

const NAMESPACES = ['printouts', 'reasons', 'terms', 'facts', 'case-page', 'plans'];

/** The translations and formats for writing text in a language other than the page's. */
export interface LetterLocale {
  readonly language: PersonLanguage;
  readonly direction: 'ltr' | 'rtl';
  readonly t: (key: Key, values?: Readonly<Record<string, string | number>>) => string;
  /** Translates a `namespace:key` from another catalogue that `useLetterLocale` loads. */
  readonly shared: (key: string, values?: Readonly<Record<string, string>>) => string;
  readonly term: (code: string) => string;
  readonly cause: (code: string) => string;
  readonly day: (value: string) => string;
  /** Formats a local time, as on the ticket. */
  readonly time: (value: string) => string;
  readonly way: (from: string, to: string) => string;
  readonly country: (code: string) => string;
}

function letterLocaleOf(language: PersonLanguage): LetterLocale {
  const t = i18next.getFixedT(language) as unknown as (key: string, values?: object) => string;
  const day = new Intl.DateTimeFormat(dateLocaleOf(language), { dateStyle: 'long', timeZone: 'UTC' });
  const time = new Intl.DateTimeFormat(dateLocaleOf(language), { dateStyle: 'long', timeStyle: 'short', timeZone: 'UTC' });
  const countries = new Intl.DisplayNames(language, { type: 'region' });
  return {
    language,
    direction: directionOf(language),
    t: (key, values) => t(`printouts:${key}`, values),
    shared: t,
    term: (code) => t(`terms:${code}`),
    cause: causesIn(language),
    day: (value) => day.format(new Date(`${value.slice(0, 10)}T00:00:00Z`)),
    // Without isolation, the time's parts would be reordered next to Latin names in right-to-left text.
    time: (value) => isolated(time.format(new Date(`${value}Z`))),
    way: (from, to) => arrow(from, to, language),
    country: (code) => countries.of(code) ?? code,
  };
}

/** Returns the locale of a language once its catalogues have loaded. */
export function useLetterLocale(language: PersonLanguage): LetterLocale | undefined {
  const { data } = useQuery({
    queryKey: ['words', language],
    staleTime: Infinity,
    queryFn: async () => {
      await i18next.loadNamespaces(NAMESPACES);
      // Fetches only these namespaces, because the person's language may have no others.
      if (language !== i18next.language) await i18next.reloadResources(language, NAMESPACES);
      return language;
    },
  });
  return data === undefined ? undefined : letterLocaleOf(data);
}
