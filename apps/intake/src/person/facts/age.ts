/** A birth date as far as it is known: `YYYY`, `YYYY-MM` or `YYYY-MM-DD` (docs/concepts/risk-review.md: identity may be partial). */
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

/** Earliest and latest day that a partial day can mean. */
export function possibleDays(partial: PartialDay): { earliest: string; latest: string } {
  const [year, month, day] = partial.split('-');
  if (month === undefined) return { earliest: `${year ?? ''}-01-01`, latest: `${year ?? ''}-12-31` };
  if (day === undefined) {
    return { earliest: `${partial}-01`, latest: `${partial}-${pad(daysInMonth(Number(year), Number(month)))}` };
  }
  return { earliest: partial, latest: partial };
}

/** The same day `years` and `months` later; the last day of the month where that day does not exist (29 February → 28). */
export function later(day: string, years: number, months = 0): string {
  const [year = 0, month = 1, date = 1] = day.split('-').map(Number);
  const total = year * 12 + (month - 1) + years * 12 + months;
  const toYear = Math.floor(total / 12);
  const toMonth = (total % 12) + 1;
  return `${String(toYear)}-${pad(toMonth)}-${pad(Math.min(date, daysInMonth(toYear, toMonth)))}`;
}

/** Completed years of life on a day. Somebody born on 29 February is a year older on 1 March of a common year: younger is the safe error. */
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
 * The age band (F-ID-04) that a range of ages lies in. A range across bands takes, below 18, `under-18`; above 18 the one that asks
 * for more (60-plus needs a special-needs plan, 18-20 counts as a factor); across the 18th birthday it is unknown, so that the
 * safeguards for children stand.
 */
export function ageBandOf(youngest: number, oldest: number): string {
  const single = BANDS.find(([, from, to]) => youngest >= from && oldest <= to);
  if (single !== undefined) return single[0];
  if (oldest < 18) return 'under-18';
  if (youngest < 18) return 'unknown';
  if (oldest >= 60) return '60-plus';
  return youngest <= 20 ? '18-20' : '21-29';
}

/** The age band on a day of somebody born on a day that may be known in part. */
export function ageBandOn(day: string, born: PartialDay): string {
  const { earliest, latest } = possibleDays(born);
  if (latest > day && earliest > day) return 'unknown';
  return ageBandOf(Math.max(0, ageOn(day, latest)), Math.max(0, ageOn(day, earliest)));
}

/** Oldest age of a band; undefined where the band has no upper end or is unknown. */
export function oldestOf(band: string): number | undefined {
  if (band === 'under-18') return 17;
  const found = BANDS.find(([name]) => name === band);
  return found !== undefined && Number.isFinite(found[2]) ? found[2] : undefined;
}

export interface Aged {
  /** Birth date as far as known: class A, never stored or sent with what is derived from it. */
  readonly bornOn?: PartialDay;
  /** For people whose birth date nobody knows. */
  readonly ageBand?: string;
}

/** Days between which somebody was born, by birth date or else by the age band on `day`; undefined where neither bounds them. */
export function bornBetween({ bornOn, ageBand = 'unknown' }: Aged, day: string): { earliest: string; latest: string } | undefined {
  if (bornOn !== undefined) return possibleDays(bornOn);
  const youngest = BANDS.find(([name]) => name === ageBand)?.[1] ?? 0;
  const oldest = oldestOf(ageBand);
  return oldest === undefined ? undefined : { earliest: later(day, -oldest - 1), latest: later(day, -youngest) };
}
