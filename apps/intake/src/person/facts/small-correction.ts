import { isDeepStrictEqual } from 'node:util';
import { distance } from 'fastest-levenshtein';
import { wordsIn } from '../../vault/identity-vault/name-sounds.js';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { addYearsAndMonths, possibleDays } from './age.js';
import { isPersonOnFile, numbersOf, officialOf } from './same-person.js';
import type { BeforeCorrection } from './same-person.js';

/** Two edits cover a wrong, missing or extra character, or two swapped characters. */
export const MOST_EDITS = 2;
const MOST_YEARS = 10;

const spelling = (names: Identity['names']): string => officialOf(names).flatMap(wordsIn).sort().join(' ');

const swapDayAndMonth = (date: string): string => date.replace(/-(\d\d)-(\d\d)$/, '-$2-$1');

/** Whether a full date replaces 1 January of the same year, which offices record when the birthday is unknown. */
const replacesPlaceholder = (before: string, after: string): boolean => after.length === 10 && before === `${after.slice(0, 4)}-01-01`;

/** Whether the new birth date is a small correction of the old date. A birth date may also be made more precise, but not removed. */
export function isCloseDate(before: string | undefined, after: string | undefined): boolean {
  if (before === undefined || after === undefined) return before === undefined;
  if (after.startsWith(before) || replacesPlaceholder(before, after) || swapDayAndMonth(before) === after) return true;
  return before.length === after.length && distance(before, after) <= MOST_EDITS;
}

const mayBeChild = (birthDate: string | undefined, today: string): boolean =>
  birthDate === undefined || addYearsAndMonths(possibleDays(birthDate).latest, 18) > today;

/**
 * Whether `after` changes only one digit of the birth date, or swaps its day and month, on a case without a document. The person keeps their
 * evidence, but it is no small correction, so the case needs a new decision. A generation's gap may be a parent with the same name.
 */
function isBirthDateSlip(before: Identity = {}, after: Identity = {}, today: string, first: BeforeCorrection = {}): boolean {
  const date = after.birthDate ?? '';
  const isSlipOf = (was: string | undefined): boolean =>
    was?.length === date.length &&
    (distance(was, date) <= 1 || swapDayAndMonth(was) === date) &&
    Math.abs(Number.parseInt(was, 10) - Number.parseInt(date, 10)) <= MOST_YEARS;
  return (
    [before, after, first].every((identity) => numbersOf(identity).length === 0) &&
    spelling(after.names) !== '' &&
    [before.names, first.names ?? before.names].every((names) => spelling(names) === spelling(after.names)) &&
    [before.birthDate, first.birthDate ?? before.birthDate].every(isSlipOf) &&
    mayBeChild(before.birthDate, today) === mayBeChild(date, today)
  );
}

/** Whether a change of identity leaves the same person on the case. */
export const keepsPerson = (before: Identity | undefined, after: Identity | undefined, today: string, first?: BeforeCorrection): boolean =>
  isPersonOnFile(before, after, first?.names) ||
  isSmallCorrection(before, after, today, first) ||
  isBirthDateSlip(before, after, today, first);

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
