/** A birth date as far as it is known: `YYYY`, `YYYY-MM` or `YYYY-MM-DD` (docs/concepts/risk-review.md). */
export type PartialDay = string;

const PARTIAL = /^(19|20|21)\d\d(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?$/;

function daysInMonth(year: number, month: number): number {
  const leap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  return [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
}

const pad = (value: number): string => String(value).padStart(2, '0');

/** Whether the text is a day, month or year that exists between 1900 and 2199. */
export function isPartialDay(value: unknown): value is PartialDay {
  if (typeof value !== 'string' || !PARTIAL.test(value)) return false;
  const [year, month, day] = value.split('-').map(Number);
  return day === undefined || day <= daysInMonth(year ?? 0, month ?? 1);
}

/** Returns the earliest and latest day that a partial date can mean. */
export function possibleDays(partial: PartialDay): { earliest: string; latest: string } {
  const [year, month, day] = partial.split('-');
  if (month === undefined) return { earliest: `${year ?? ''}-01-01`, latest: `${year ?? ''}-12-31` };
  if (day === undefined) {
    return { earliest: `${partial}-01`, latest: `${partial}-${pad(daysInMonth(Number(year), Number(month)))}` };
  }
  return { earliest: partial, latest: partial };
}

/** Returns the same day `years` and `months` later. If that day does not exist, returns the month's last day (29 February → 28). */
export function addYearsAndMonths(day: string, years: number, months = 0): string {
  const [year = 0, month = 1, date = 1] = day.split('-').map(Number);
  const total = year * 12 + (month - 1) + years * 12 + months;
  const toYear = Math.floor(total / 12);
  const toMonth = (total % 12) + 1;
  return `${String(toYear)}-${pad(toMonth)}-${pad(Math.min(date, daysInMonth(toYear, toMonth)))}`;
}

/**
 * Returns the age in completed years on a day. A birthday on 29 February falls on 1 March in a common year, because erring younger is
 * safer.
 */
function ageOn(day: string, bornOn: string): number {
  const years = Number(day.slice(0, 4)) - Number(bornOn.slice(0, 4));
  return day.slice(5) < bornOn.slice(5) ? years - 1 : years;
}

const BANDS: readonly (readonly [band: string, from: number, to: number])[] = [
  ['0-11', 0, 11],
  ['12-15', 12, 15],
  ['16-17', 16, 17],
  ['18-20', 18, 20],
  ['21-29', 21, 29],
  ['30-59', 30, 59],
  ['60-plus', 60, Infinity],
];

/**
 * Returns the age band (F-ID-04) for a range of ages. A range across several bands below 18 gives `under-18`. A range across adult bands
 * gives the more protective band: 60-plus needs a special-needs plan, and 18-20 is a risk factor. A range across the 18th birthday is
 * unknown, so that the safeguards for children apply.
 */
export function ageBandOf(youngest: number, oldest: number): string {
  const single = BANDS.find(([, from, to]) => youngest >= from && oldest <= to);
  if (single !== undefined) return single[0];
  if (oldest < 18) return 'under-18';
  if (youngest < 18) return 'unknown';
  if (oldest >= 60) return '60-plus';
  return youngest <= 20 ? '18-20' : '21-29';
}

/** Returns the age band on a given day, for a birth date that may be partial. */
export function ageBandOn(day: string, born: PartialDay): string {
  const { earliest, latest } = possibleDays(born);
  if (latest > day && earliest > day) return 'unknown';
  return ageBandOf(Math.max(0, ageOn(day, latest)), Math.max(0, ageOn(day, earliest)));
}

/** Returns the oldest age of a band, or undefined if the band is unknown or has no upper end. */
export function oldestOf(band: string): number | undefined {
  if (band === 'under-18') return 17;
  const found = BANDS.find(([name]) => name === band);
  return found !== undefined && Number.isFinite(found[2]) ? found[2] : undefined;
}

export interface Aged {
  /** The birth date as far as known. It is identity data (class A), and is never stored or sent with values derived from it. */
  readonly bornOn?: PartialDay;
  /** Used if the birth date is unknown. */
  readonly ageBand?: string;
}

/**
 * Returns the range of possible birth days, from the birth date or else from the age band on `day`. Returns undefined if neither gives a
 * range.
 */
export function bornBetween({ bornOn, ageBand = 'unknown' }: Aged, day: string): { earliest: string; latest: string } | undefined {
  if (bornOn !== undefined) return possibleDays(bornOn);
  const youngest = BANDS.find(([name]) => name === ageBand)?.[1] ?? 0;
  const oldest = oldestOf(ageBand);
  return oldest === undefined ? undefined : { earliest: addYearsAndMonths(day, -oldest - 1), latest: addYearsAndMonths(day, -youngest) };
}
