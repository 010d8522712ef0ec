import { alpha2Of, COUNTRIES, isCountryCode, LANGUAGES } from '@safeguard/contracts';
import { NATIONALITIES, OTHER_NAMES, SHARED_NAMES } from './country-spellings.js';
import { fold, isDoubted, lazy, plainText } from './text.js';

const FILLERS = new Set(['the', 'of', 'and']);
const ABBREVIATIONS: ReadonlyMap<string, string> = new Map([
  ['st', 'saint'],
  ['rep', 'republic'],
  ['dem', 'democratic'],
]);

/** The words of a country's name without case, accents, punctuation or footnote marks. */
export function countryWords(name: string): string[] {
  const plain = fold(name).replace(/['’]|\[\w{1,3}\]/g, '');
  return (plain.match(/\p{L}+/gu) ?? []).filter((word) => !FILLERS.has(word)).map((word) => ABBREVIATIONS.get(word) ?? word);
}

/** Ignores word order, so that "Korea, Republic of" equals "Republic of Korea". */
export const countryKey = (name: string): string => countryWords(name).sort().join(' ');

/** Returns a word with its feminine forms, which French and Spanish registers use. */
const declined = (word: string): string[] => [word, `${word}e`, `${word}ne`, word.replace(/o?$/, 'a')];

const countriesByName = lazy(() => {
  const names = new Map<string, readonly string[]>();
  /** Adds a group of names, which overrides earlier groups. A name that two countries share within a group is ambiguous. */
  const addGroup = (entries: readonly (readonly [name: string, country: string])[]): void => {
    const group = new Map<string, Set<string>>();
    for (const [name, country] of entries) group.set(countryKey(name), (group.get(countryKey(name)) ?? new Set<string>()).add(country));
    for (const [key, countries] of group) names.set(key, [...countries].sort());
  };
  const listed = (table: Readonly<Record<string, string>>) =>
    Object.entries(table).flatMap(([country, spellings]) => spellings.split('|').map((name) => [name, country] as const));
  const inCldr = (language: string) =>
    (['long', 'short'] as const).flatMap((style) => {
      const display = new Intl.DisplayNames(language, { type: 'region', style, fallback: 'none' });
      return COUNTRIES.map(([country]) => [display.of(country) ?? '', country] as const);
    });
  addGroup(listed(NATIONALITIES).flatMap(([word, country]) => declined(word).map((form) => [form, country] as const)));
  addGroup([...LANGUAGES, 'it', 'pt'].flatMap(inCldr));
  addGroup([...inCldr('en'), ...COUNTRIES.map(([country, , name]) => [name, country] as const), ...listed(OTHER_NAMES)]);
  addGroup(SHARED_NAMES.flatMap(([countries, shared]) => countries.flatMap((country) => listed({ [country]: shared }))));
  names.delete('');
  return names;
});

/**
 * The countries that a text may mean, by ISO code, name or nationality: none, one, or several if the name is ambiguous.
 * Spelling is never guessed, so Niger is not Nigeria.
 */
export function countriesMeant(text: string): readonly string[] {
  const plain = plainText(text).replace(/\.$/, '');
  // The answer "no" is not Norway, and a cell with digits or a delimiter holds more than a name.
  if (/^[Nn]o$/.test(plain) || isDoubted(plain) || /[;|]|\d(?!\])/.test(plain)) return [];
  const upper = plain.toUpperCase();
  const code = isCountryCode(upper) ? upper : alpha2Of(upper);
  if (code !== undefined) return [code];
  const named = countriesByName().get(countryKey(plain));
  if (named !== undefined) return named;
  // "Moldova (MD)" and "MD - Moldova" count if both halves agree.
  const halves = /^([^()]{2,60})\(([^()]{2,60})\)$/.exec(plain) ?? /^([A-Z]{2,3}) - ([^-]{2,60})$/.exec(plain);
  return halves === null ? [] : countriesMeant(halves[1] ?? '').filter((country) => countriesMeant(halves[2] ?? '').includes(country));
}

/** Returns the ISO 3166-1 alpha-2 code of the country that a text names, or undefined unless exactly one country matches. */
export function parseCountry(text: string): string | undefined {
  const countries = countriesMeant(text);
  return countries.length === 1 ? countries[0] : undefined;
}
