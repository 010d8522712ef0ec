import { asSeen, inLatin, looseSoundOf, MOST_JOINED, MOST_NAME_WORDS, readingsOf, runsOf, soundOf, wordsIn } from './name-sounds.js';
import type { Name } from './name-sounds.js';
import type { Identity } from './sealed-values.js';

/** A compound of the blind index as it is stored. */
export interface SearchToken extends Omit<Compound, 'text'> {
  readonly token: number;
}

/** What a person can be found by, as text that only its keyed digest leaves. */
export interface Compound {
  readonly text: string;
  /** Whoever shares it is taken for the same person: names with the year of birth, a single or a like name with the day, or a number. */
  readonly identifying: boolean;
  /** A name whose bearer has no year of birth on record, or no day where it is a single one: whoever shares it may be the same person. */
  readonly undated: boolean;
}

const DAY = /\b(\d{4})-\d{2}-\d{2}\b/;

/** Every two words in one order, so that given and family name may be swapped and a middle name left out. */
const pairsOf = (sounds: readonly string[]): string[] =>
  sounds.flatMap((first, index) => sounds.slice(index + 1).map((second) => [first, second].sort().join(' ')));

/**
 * What the name is found by where neighbours are written as one word (Abdul Rahman Al Masri, Abdulrahman Almasri). Of a long name at its
 * beginning and its end only, which shorter forms keep: all its words would give hundreds of keys.
 */
function joinedKeys(all: readonly string[], sounds: readonly string[]): string[] {
  const words = all.length > 2 * MOST_JOINED ? [...all.slice(0, MOST_JOINED), ...all.slice(-MOST_JOINED)] : all;
  const runs = runsOf(words);
  return runs.flatMap(({ to, parts, sound }) => [
    ...(sounds.every((each) => parts.includes(each)) ? [sound] : []),
    ...runs.flatMap((next) => (next.from > to && next.sound !== sound ? pairsOf([sound, next.sound]) : [])),
  ]);
}

const distinct = (sounds: readonly string[]): string[] => [...new Set(sounds)].slice(0, MOST_NAME_WORDS);

/** What a name is found by: every two of its words, or the only one of somebody who has no other, or none that sounds different. */
const wordKeys = (sounds: readonly string[]): readonly string[] => (sounds.length === 1 ? sounds : pairsOf(sounds));

function keysAsWritten(name: Name): string[] {
  const words = wordsIn(name);
  const sounds = distinct(words.map(soundOf));
  return [...wordKeys(sounds), ...joinedKeys(words, sounds)];
}

/** More strangers share these, so they count with the day of birth only. */
const looseKeysOf = (names: readonly Name[]): string[] => [
  ...new Set(names.flatMap(readingsOf).flatMap((name) => wordKeys(distinct(wordsIn(name).map(looseSoundOf))))),
];

const keysOf = (name: Name): string[] => [...new Set(readingsOf(name).flatMap(keysAsWritten))];

/** The series of a passport is typed as it sounds or as it looks (КВ: KV, KB). */
const numberTexts = (number: string): string[] => [
  ...new Set([number, asSeen(number)].map((each) => `number:${inLatin(each).replaceAll(' ', '')}`)),
];

/** "unknown" and "00000" in the place of a number would make one person of everybody who has them. */
const isIdentifying = (text: string): boolean => text.length >= 'number:'.length + 5 && /[1-9]/.test(text);

/** Never one word of several: the most frequent names would show through the index. And never a part of them: what is left out finds nobody. */
export function searchCompounds(identity: Identity): Compound[] {
  const keys = [...new Set((identity.names ?? []).flatMap(keysOf))];
  const single = keys.filter((key) => !key.includes(' '));
  const year = identity.birthDate?.slice(0, 4);
  const day = identity.birthDate?.length === 10 ? identity.birthDate : undefined;
  const numbers = [...(identity.numbers ?? []), ...(identity.documents ?? [])].flatMap(({ number }) => numberTexts(number));
  return [
    ...[...new Set(numbers)].map((text) => ({ text, identifying: isIdentifying(text), undated: false })),
    ...(year === undefined
      ? []
      : keys.map((key) => {
          // So many people have a single name that the year is not enough.
          const identifying = !single.includes(key);
          return { text: `born:${key}:${year}`, identifying, undated: !identifying && day === undefined };
        })),
    ...(day === undefined
      ? []
      : [
          { text: `birth:${day}`, identifying: false, undated: false },
          ...single.map((name) => ({ text: `born:${name}:${day}`, identifying: true, undated: false })),
          ...looseKeysOf(identity.names ?? []).map((key) => ({ text: `like:${key}:${day}`, identifying: true, undated: false })),
        ]),
    ...keys.map((key) => ({ text: `name:${key}`, identifying: false, undated: year === undefined })),
  ];
}

/**
 * The compounds that a search is for, any of them: two words or more of a name or all of a single one, with a birth date or without; a birth
 * date; a number.
 */
export function queryCompounds(text: string): string[] {
  const day = DAY.exec(text);
  const keys = keysOf({ full: text });
  if (day !== null) return keys.length === 0 ? [`birth:${day[0]}`] : keys.map((key) => `born:${key}:${day[1] ?? ''}`);
  return [...(/\p{N}/u.test(text) ? numberTexts(text) : []), ...keys.map((key) => `name:${key}`)];
}
