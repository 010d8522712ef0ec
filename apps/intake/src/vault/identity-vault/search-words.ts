import { asSeen, inLatin, looseSoundOf, MOST_JOINED, MOST_NAME_WORDS, readingsOf, runsOf, soundOf, wordsIn } from './name-sounds.js';
import type { Name } from './name-sounds.js';
import { consonantsOf, standardSpelling } from './name-spelling.js';
import type { Identity } from './sealed-values.js';
import { typedBirthDate } from './typed-birth-date.js';

/** A compound of the blind index as it is stored. */
export interface SearchToken extends Omit<Compound, 'text'> {
  readonly token: number;
}

/** The encrypted token of a corrected value. Release 0.1.0 wrote `undated` for `tentative`. */
export type StoredToken = Omit<SearchToken, 'tentative'> & { readonly tentative?: boolean; readonly undated?: boolean };

/** What a person can be found by, as text that only its keyed digest leaves. */
export interface Compound {
  readonly text: string;
  /** Enough to tell who somebody is: a number, or names with a birth year. Two people who both have it are compared. */
  readonly identifying: boolean;
  /** Too little to tell who somebody is. Its bearer is still compared with everybody who shares it. */
  readonly tentative: boolean;
}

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

/** The words of each way in which a person's names are read. */
type Words = readonly (readonly string[])[];

const wordsOf = (names: readonly Name[] = []): Words => names.flatMap(readingsOf).map(wordsIn);

/** How a word is looked up, whatever its transliteration. A word with hardly any consonants keeps its vowels. */
function broadKey(word: string): string {
  const { spelling } = standardSpelling(word);
  const consonants = consonantsOf(spelling);
  return consonants.length >= 2 ? consonants : spelling;
}

const isRare = (word: string): boolean => standardSpelling(word).frequency === 'rare';
const isWidespread = (word: string): boolean => ['particle', 'veryCommon'].includes(standardSpelling(word).frequency);

/** Pairs such as "Nguyen Thi" in a longer name. Comparing everybody who shares one would compare most of a country. */
function widespreadPairs(readings: Words): string[] {
  const longer = readings.filter((words) => words.length > 2);
  return longer.flatMap((words) => pairsOf(words.filter(isWidespread).map(soundOf)));
}

/** Day and month in either order. */
const swappable = (day: string): string => [day.slice(0, 4), ...[day.slice(5, 7), day.slice(8)].sort()].join('-');

const partText = (word: string, day: string): string => `part:${broadKey(word)}:${swappable(day)}`;

const dayOf = ({ birthDate }: Identity): string | undefined => (birthDate?.length === 10 ? birthDate : undefined);

const compound = (text: string, kind?: 'identifying' | 'tentative'): Compound => ({
  text,
  identifying: kind === 'identifying',
  tentative: kind === 'tentative',
});

/** Each part of a name with the full birth date. It finds a family name in a search, and a duplicate whose other parts are misspelt. */
function partCompounds(identity: Identity, readings: Words): Compound[] {
  const [day, names] = [dayOf(identity), identity.names ?? []];
  if (day === undefined) return [];
  const joinedFamily = names.map(({ family = '' }) => wordsIn({ family }).join(''));
  // Too many people share these to compare them all.
  const isCrowded = (word: string): boolean =>
    day.endsWith('-01-01') ? isWidespread(word) : standardSpelling(word).frequency === 'particle';
  return [...new Set([...readings.flat(), ...joinedFamily])]
    .filter((word) => word !== '')
    .map((word) => compound(partText(word, day), isCrowded(word) ? undefined : 'tentative'));
}

/**
 * The whole name with the birth year, so that the same full name and year always meet, however common the name is. A rare name with the
 * birthday finds a mistyped year. A possible child is compared with every bearer of the name: an age dispute changes the year.
 */
function wholeNameCompounds({ birthDate }: Identity, readings: Words, mayBeChild: boolean): Compound[] {
  const birthday = birthDate?.length === 10 && !birthDate.endsWith('-01-01') ? [birthDate.slice(5)] : [];
  return readings
    .filter((words) => words.length > 0)
    .flatMap((words) => {
      const text = `whole:${words.map(broadKey).sort().join(' ')}`;
      if (birthDate === undefined) return [compound(text, 'tentative')];
      // Such a name has no identifying pair.
      const kind = words.length > 2 && words.every(isWidespread) ? 'identifying' : 'tentative';
      return [
        compound(`${text}:${birthDate.slice(0, 4)}`, kind),
        compound(text, mayBeChild ? 'tentative' : undefined),
        ...(words.some(isRare) ? birthday : []).map((day) => compound(`${text}:${day}`, 'tentative')),
      ];
    });
}

const numbersOf = ({ numbers = [], documents = [] }: Identity): string[] =>
  [...numbers, ...documents].flatMap(({ number }) => numberTexts(number));

/** The numbers that can tell who somebody is, in the form in which they are compared. */
export const identifyingNumbers = (identity: Identity): string[] => numbersOf(identity).filter(isIdentifying);

/** `widespread`: the pairs that lead to no comparison. */
function pairCompounds(identity: Identity, widespread: readonly string[], mayBeChild = false): Compound[] {
  const names = identity.names ?? [];
  const keys = [...new Set(names.flatMap(keysOf))];
  const single = keys.filter((key) => !key.includes(' '));
  const [year, day] = [identity.birthDate?.slice(0, 4), dayOf(identity)];
  const isTelling = (key: string): boolean => !widespread.includes(key);
  const withYear = (key: string): Compound => {
    const text = `born:${key}:${year ?? ''}`;
    if (!isTelling(key)) return compound(text);
    if (!single.includes(key)) return compound(text, 'identifying');
    // So many people have a single name that the year is not enough.
    return compound(text, day === undefined ? 'tentative' : undefined);
  };
  return [
    ...numbersOf(identity).map((text) => compound(text, isIdentifying(text) ? 'identifying' : undefined)),
    ...(year === undefined ? [] : keys.map(withYear)),
    ...(day === undefined
      ? []
      : [
          compound(`birth:${day}`),
          ...single.map((name) => compound(`born:${name}:${day}`, 'identifying')),
          ...looseKeysOf(names).map((key) => compound(`like:${key}:${day}`, 'identifying')),
        ]),
    ...keys.map((key) => compound(`name:${key}`, (year === undefined || mayBeChild) && isTelling(key) ? 'tentative' : undefined)),
  ];
}

/** Everything that a person is found by. No compound is one part of a longer name alone: its frequency would expose the name. */
export function searchCompounds(identity: Identity, { mayBeChild = false } = {}): Compound[] {
  const readings = wordsOf(identity.names);
  const all = [
    ...pairCompounds(identity, widespreadPairs(readings), mayBeChild),
    ...wholeNameCompounds(identity, readings, mayBeChild),
    ...partCompounds(identity, readings),
  ];
  const isMarked = ({ identifying, tentative }: Compound): boolean => identifying || tentative;
  // Of two compounds with one text, the later stays.
  return [...new Map([...all.filter((each) => !isMarked(each)), ...all.filter(isMarked)].map((each) => [each.text, each])).values()];
}

/** Whether a search for these compounds finds the identity as it is now. */
export function isFoundBy(identity: Identity, wanted: readonly string[]): boolean {
  const isWanted = ({ text }: Compound): boolean => wanted.includes(text);
  return pairCompounds(identity, []).some(isWanted) || partCompounds(identity, wordsOf(identity.names)).some(isWanted);
}

/**
 * The compounds that a search is for, any of them: a number, a birth date, two words of a name, or one word with a birth date.
 * A person with a single name is found by that name.
 */
export function queryCompounds(text: string): string[] {
  const { days, rest } = typedBirthDate(text);
  const keys = keysOf({ full: rest });
  // Digits that read as a date may be a document number all the same.
  const numbers = /\p{N}/u.test(text) ? numberTexts(text) : [];
  if (days.length === 0) return [...numbers, ...keys.map((key) => `name:${key}`)];
  const born = (day: string): string[] => [
    ...keys.map((key) => `born:${key}:${day.slice(0, 4)}`),
    ...wordsOf([{ full: rest }]).map((words) => partText(words.join(''), day)),
  ];
  return [...new Set([...numbers, ...days.flatMap((day) => (keys.length === 0 ? `birth:${day}` : born(day)))])];
}
