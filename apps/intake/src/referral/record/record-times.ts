import { MINUTE_MS } from '@safeguard/contracts';
import type { FieldProblem } from '@safeguard/contracts';
import { dayIn } from '../mechanism/duration.js';

/** The clocks of phones and browsers may run slightly ahead. */
const SKEW_MS = 2 * MINUTE_MS;

export const problemIf = (isWrong: boolean, field: string, rule: string, detail: string): FieldProblem[] =>
  isWrong ? [{ pointer: `#/${field}`, rule, detail }] : [];

export const futureInstant = (field: string, instant: string | undefined, now: Date): FieldProblem[] =>
  problemIf(instant !== undefined && Date.parse(instant) > now.getTime() + SKEW_MS, field, 'not-in-future', 'must not be in the future');

export const futureDay = (field: string, day: string | undefined, now: Date, timeZone: string): FieldProblem[] =>
  problemIf(day !== undefined && day > dayIn(now, timeZone), field, 'not-in-future', 'must be today or an earlier day');

export const dayBefore = (field: string, day: string | undefined, earliest: string | undefined, what: string): FieldProblem[] =>
  problemIf(day !== undefined && day < (earliest ?? day), field, 'too-early', `must not be before ${what} (${earliest ?? ''})`);

/** Forms give times to the minute, so the same minute counts as not earlier. */
export const instantBefore = (field: string, instant: string | undefined, earliest: Date, what: string): FieldProblem[] =>
  problemIf(
    instant !== undefined && Date.parse(instant) < earliest.getTime() - SKEW_MS,
    field,
    'too-early',
    `must not be before ${what} (${earliest.toISOString()})`,
  );

export const instantOr = (instant: string | undefined, now: Date): Date =>
  instant === undefined ? now : new Date(Math.min(Date.parse(instant), now.getTime()));
