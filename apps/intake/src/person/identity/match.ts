import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import { identifyingNumbers } from '../../vault/identity-vault/search-words.js';
import { MATCH_WEIGHTS } from './match-weights.js';
import { compareNames, isOneEditApart } from './name-comparison.js';
import type { NameComparison } from './name-comparison.js';

export const MATCH_FIELDS = ['name', 'birthDate', 'number'] as const;
export const AGREEMENTS = ['same', 'similar', 'partly', 'different', 'missing'] as const;
export const INFLUENCES = ['much', 'little', 'none', 'against'] as const;

/** How one field compares. It holds no value of either person, so it may be shown across authorities. */
export interface FieldComparison {
  readonly field: (typeof MATCH_FIELDS)[number];
  readonly agreement: (typeof AGREEMENTS)[number];
  /** How strongly the field suggests that the two are one person. */
  readonly counts: (typeof INFLUENCES)[number];
}

export interface Match {
  readonly strength: 'strong' | 'weak' | 'none';
  /** The weight of evidence, in bits. */
  readonly weight: number;
  readonly fields: readonly FieldComparison[];
}

interface Evidence {
  readonly agreement: FieldComparison['agreement'];
  readonly weight: number;
}

const MISSING: Evidence = { agreement: 'missing', weight: 0 };
const { thresholds, birthDate: DATE, number: NUMBER } = MATCH_WEIGHTS;
const DISPUTED_YEAR: Evidence = { agreement: 'different', weight: DATE.disputedYear };

const isFirstOfJanuary = (date: string): boolean => date.endsWith('-01-01');
const hasBirthday = (date: string): boolean => date.length === 10 && !isFirstOfJanuary(date);

function compareBirthDates(one: string | undefined, other: string | undefined): Evidence {
  if (one === undefined || other === undefined) return MISSING;
  if (one.slice(0, 4) !== other.slice(0, 4)) return { agreement: 'different', weight: DATE.otherYear };
  if (one === other && one.length === 10) return { agreement: 'same', weight: isFirstOfJanuary(one) ? DATE.sameFirstOfJanuary : DATE.same };
  if (!hasBirthday(one) || !hasBirthday(other)) return { agreement: 'partly', weight: DATE.sameYear };
  if (one.slice(5) === `${other.slice(8)}-${other.slice(5, 7)}`) return { agreement: 'similar', weight: DATE.dayAndMonthSwapped };
  if (isOneEditApart(one, other)) return { agreement: 'similar', weight: DATE.oneDigitDiffers };
  return { agreement: 'partly', weight: DATE.otherBirthday };
}

const yearsApart = (one: string, other: string): number => Math.abs(Number(one.slice(0, 4)) - Number(other.slice(0, 4)));

/** Whether one person plausibly has both birth years: a child registered as an adult, or a year that is off by one. */
function isYearDisputed(
  name: NameComparison | undefined,
  one: string | undefined,
  other: string | undefined,
  mayBeChild: boolean,
): boolean {
  if (name?.isSameFullName !== true || one === undefined || other === undefined) return false;
  const years = yearsApart(one, other);
  if (mayBeChild) return years > 0 && years <= MATCH_WEIGHTS.mostDisputedYears;
  return years === 1 && name.weight >= MATCH_WEIGHTS.rareName && hasBirthday(one) && one.slice(4) === other.slice(4);
}

function compareNumbers(one: readonly string[], other: readonly string[]): Evidence {
  if (one.length === 0 || other.length === 0) return MISSING;
  const isShared = one.some((number) => other.includes(number));
  return isShared ? { agreement: 'same', weight: NUMBER.same } : { agreement: 'different', weight: NUMBER.differs };
}

function influenceOf(weight: number): FieldComparison['counts'] {
  if (weight === 0) return 'none';
  if (weight < 0) return 'against';
  return weight > thresholds.strong * 0.6 ? 'much' : 'little';
}

/**
 * Weighs the evidence that two identities are one person. It is pure, and independent of where the identities are stored. `relatives` means
 * that they were registered as one family, where similar names and one birthday suggest twins. `mayBeChild` means that either is a child or
 * of doubtful age.
 */
export function compareIdentities(one: Identity, other: Identity, { relatives = false, mayBeChild = false } = {}): Match {
  const name = compareNames(one.names ?? [], other.names ?? []);
  const isDisputed = isYearDisputed(name, one.birthDate, other.birthDate, mayBeChild);
  const birthDate = isDisputed ? DISPUTED_YEAR : compareBirthDates(one.birthDate, other.birthDate);
  const number = compareNumbers(identifyingNumbers(one), identifyingNumbers(other));
  const evidence = { name: name ?? MISSING, birthDate, number };
  const weight = evidence.name.weight + birthDate.weight + number.weight;

  const sharesNumber = number.agreement === 'same';
  const sharesYear = !['different', 'missing'].includes(birthDate.agreement);
  const mayBeTwins = relatives && name !== undefined && name.agreement !== 'same';
  // A shared number is not decisive if the names suggest relatives, who sometimes travel on one passport.
  const isNumberDecisive = sharesNumber && name?.suggestsRelative !== true;
  const isStrong = weight >= thresholds.strong && (isNumberDecisive || sharesYear) && !mayBeTwins;
  // A pair with the same number, or the same full name and a compatible birth year, is at least a weak match, however low its weight.
  const isWeak =
    sharesNumber || isDisputed || (birthDate.agreement !== 'different' && (weight >= thresholds.weak || name?.isSameFullName === true));
  const fields = MATCH_FIELDS.map((field) => ({
    field,
    agreement: evidence[field].agreement,
    counts: influenceOf(evidence[field].weight),
  }));
  return { strength: isStrong ? 'strong' : isWeak ? 'weak' : 'none', weight, fields };
}
