import { COUNTRIES } from '@safeguard/contracts';
import type { Passage } from '../reading/passage.js';
import { searchWords } from '../search-words.js';

/** A long report is judged by this many evenly spaced passages. */
const SAMPLE = 300;
const LEAST_MENTIONS = 5;
/** Reports name neighbours and destinations too, so another country must be named this many times as often. */
const FACTOR = 10;

const plain = (text: string): string => searchWords(text).join(' ');

/** Returns the country that a report seems to be about, if it hardly names those that it was uploaded for. */
export function otherCountryOf(passages: readonly Passage[], countries: readonly string[], language: string): string | undefined {
  const catalogues = ['en', language].map((locale) => new Intl.DisplayNames([locale, 'en'], { type: 'region' }));
  const codeOf = new Map(
    COUNTRIES.flatMap(([code, , name]) =>
      [name, ...catalogues.map((names) => names.of(code) ?? name)].map((one) => [plain(one), code] as const),
    ),
  );
  // Longer names come first, so that "Guinea Bissau" does not count for Guinea.
  const names = new RegExp(`(?<!\\S)(?:${[...codeOf.keys()].sort((a, b) => b.length - a.length).join('|')})(?!\\S)`, 'g');
  const step = Math.ceil(passages.length / SAMPLE);
  const sample = passages.filter((_, index) => index % step === 0).map(({ text }) => text);
  const mentions = new Map<string | undefined, number>();
  for (const [name] of plain(sample.join(' ')).matchAll(names)) mentions.set(codeOf.get(name), (mentions.get(codeOf.get(name)) ?? 0) + 1);
  const own = countries.reduce((sum, country) => sum + (mentions.get(country) ?? 0), 0);
  const [other, count = 0] = [...mentions].sort((a, b) => b[1] - a[1])[0] ?? [];
  return count >= LEAST_MENTIONS && count > own * FACTOR ? other : undefined;
}
