import { transliterate } from 'transliteration';

/**
 * Every two words of a name are kept to find its person by, so their number has an end. More are refused where they are entered: cut off
 * in silence, the family name behind many given ones would find nobody, and a refused person would have a way in again.
 */
export const MOST_NAME_WORDS = 12;

/** Latin letters and digits, whatever script it was written in: `Ω 12-٣` becomes `o 12 3`. What nobody sees parts no word. */
export const inLatin = (text: string): string =>
  transliterate(text.normalize('NFKC').replace(/\p{Cf}+/gu, ''))
    .toLowerCase()
    .replace(/['’`]/g, '')
    .replace(/[^a-z0-9]+/g, ' ')
    .trim();

/**
 * How a word of a name is compared: by its consonants, because scripts and offices differ in vowels (محمد, Mohammed, Muhammad; Юлія,
 * Yuliya, Iuliia). What has fewer than two keeps the places of its vowels, or every short name would be the same.
 */
export function soundOf(word: string): string {
  const plain = word
    .replaceAll('ph', 'f')
    .replace(/ck|[cq]/g, 'k')
    .replaceAll('x', 'ks');
  const once = (text: string): string => text.replace(/(.)\1+/g, '$1');
  const consonants = once(plain.replace(/[aeiouyjw]/g, ''));
  return consonants.length >= 2 ? consonants : once(plain.replace(/[aeiouyjw]+/g, 'a'));
}

export interface Name {
  readonly given?: string;
  readonly family?: string;
  readonly full?: string;
}

/** Digits are no part of a name, nor a way to hide one. */
export const wordsIn = ({ given, family, full }: Name): string[] =>
  inLatin([given, family, full].join(' '))
    .replace(/\d+/g, '')
    .split(' ')
    .filter((word) => word !== '');

/** Abd al Rahman, de la Cruz. */
export const MOST_JOINED = 3;

/** A word of a name, or neighbours that are written as one elsewhere. */
export interface Run {
  readonly from: number;
  readonly to: number;
  readonly letters: string;
  readonly sound: string;
  /** The sound of each of its words. */
  readonly parts: readonly string[];
}

export const runsOf = (words: readonly string[]): Run[] =>
  words.flatMap((_, from) =>
    words.slice(from, from + MOST_JOINED).map((_word, more) => {
      const parts = words.slice(from, from + more + 1);
      const letters = parts.join('');
      return { from, to: from + more, letters, sound: soundOf(letters), parts: parts.map(soundOf) };
    }),
  );

/** The words of a name as they are compared, each once. */
export const soundsOf = (name: Name): string[] => [...new Set(wordsIn(name).map(soundOf))];
