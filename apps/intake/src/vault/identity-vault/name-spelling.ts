import { COMMON_NAMES, PARTICLES, VERY_COMMON_NAMES } from './common-names.js';

export type Frequency = 'particle' | 'veryCommon' | 'common' | 'rare';

/** Spellings that languages use for the same sound. Capitals represent sounds that have no single Latin letter. */
const RESPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/xh|dzh|dsch|dj/g, 'J'],
  [/shch|t?sch|t?ch|sh/g, 'S'],
  [/^hs/, 'x'],
  [/kh/g, 'h'],
  [/ph/g, 'f'],
  [/ck|[cq]/g, 'k'],
  [/ou|oo/g, 'u'],
  [/ee|[yj]/g, 'i'],
  [/w/g, 'v'],
  [/(?<=[aeiou])h$/g, ''],
  [/(.)\1+/gu, '$1'],
];

const respelt = (word: string): string => RESPELLINGS.reduce((text, [from, to]) => text.replace(from, to), word);

interface Listed {
  readonly spelling: string;
  readonly frequency: Frequency;
}

const listed = (names: string, frequency: Frequency): [string, Listed][] =>
  names
    .trim()
    .split(/\s+/)
    .flatMap((group) => {
      const spellings = group.split('/').map(respelt);
      return spellings.map((each): [string, Listed] => [each, { spelling: spellings[0] ?? each, frequency }]);
    });

/** A later entry replaces an earlier one, so the most frequent class wins. */
const LISTED = new Map([...listed(COMMON_NAMES, 'common'), ...listed(VERY_COMMON_NAMES, 'veryCommon'), ...listed(PARTICLES, 'particle')]);

/**
 * Returns the spelling that a lower-case Latin word shares with its other transliterations (Hoxha, Hodja; Osman, Uthman), and how common it
 * is.
 */
export function standardSpelling(word: string): Listed {
  const spelling = respelt(word);
  return LISTED.get(spelling) ?? { spelling, frequency: 'rare' };
}

/** Returns the consonants of a standard spelling, with similar ones merged. Unrelated names often share them. */
export const consonantsOf = (spelling: string): string =>
  spelling
    .replaceAll('x', 'ks')
    .replace(/(?<=[td])h/g, '')
    .replaceAll('g', 'h')
    .replace(/[zS]/g, 's')
    .replace(/[aeiouv]/g, '')
    .replace(/(.)\1+/gu, '$1');
