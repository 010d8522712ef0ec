import { isDeepStrictEqual } from 'node:util';
import { distance } from 'fastest-levenshtein';
import { wordsIn } from '../../vault/identity-vault/name-sounds.js';
import type { Identity } from '../../vault/identity-vault/sealed-values.js';
import { later, possibleDays } from './age.js';
import { numbersOf, officialOf } from './same-person.js';
import type { BeforeCorrection } from './same-person.js';

/** Two edits cover a wrong, missing or extra character, and two swapped ones. */
const MOST_EDITS = 2;

const spelling = (names: Identity['names']): string => officialOf(names).flatMap(wordsIn).sort().join(' ');

const swapDayAndMonth = (date: string): string => date.replace(/-(\d\d)-(\d\d)$/, '-$2-$1');

/** Offices record 1 January when the birthday is unknown. */
const replacesPlaceholder = (before: string, after: string): boolean => after.length === 10 && before === `${after.slice(0, 4)}-01-01`;

/** A birth date may also be made more precise, but not removed. */
function isCloseDate(before: string | undefined, after: string | undefined): boolean {
  if (before === undefined || after === undefined) return before === undefined;
  if (after.startsWith(before) || replacesPlaceholder(before, after) || swapDayAndMonth(before) === after) return true;
  return before.length === after.length && distance(before, after) <= MOST_EDITS;
}

const mayBeChild = (birthDate: string | undefined, today: string): boolean =>
  birthDate === undefined || later(possibleDays(birthDate).latest, 18) > today;

/**
 * Whether `after` only corrects a typing error in the name or birth date of the holder of the same documents. It is compared with the
 * `first` values too, so that several small steps cannot add up to another person. Crossing the age of 18 is never small.
 */
export function isSmallCorrection(before: Identity = {}, after: Identity = {}, today: string, first: BeforeCorrection = {}): boolean {
  const documents = numbersOf(before).sort();
  if (documents.length === 0 || !isDeepStrictEqual(documents, numbersOf(after).sort()) || before.inDoubt !== after.inDoubt) return false;
  const isCloseName = (names: Identity['names']): boolean =>
    spelling(names) !== '' && distance(spelling(names), spelling(after.names)) <= MOST_EDITS;
  return (
    [before.names, first.names ?? before.names].every(isCloseName) &&
    [before.birthDate, first.birthDate].every((date) => isCloseDate(date, after.birthDate)) &&
    mayBeChild(before.birthDate, today) === mayBeChild(after.birthDate, today)
  );
}
