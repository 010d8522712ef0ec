import { addDays, dayOf, daysBetween } from '@safeguard/contracts';
import { endOfDay } from '../../catalogue/calendar/days.js';
import type { ConfirmationRules } from '../../catalogue/service-catalogue.js';
import type { Window } from '../../catalogue/need/support-need.js';
import type { ConfirmationRow } from './support-case.js';

export interface Validity {
  /** Until the last day of the window and three days (docs/concepts/support.md). */
  readonly validUntil: Date;
  /** Given more than 30 days ahead: lapses then unless re-affirmed; null otherwise. */
  readonly reaffirmBy: Date | null;
  /** When the service itself must look at it again. */
  readonly dueAt: Date;
}

export function validityOf(window: Window, confirmedAt: Date, rules: ConfirmationRules): Validity {
  const validUntil = endOfDay(addDays(window.latest, rules.validDaysAfterWindow));
  const confirmedOn = dayOf(confirmedAt);
  const isFarAhead = daysBetween(confirmedOn, window.earliest) > rules.reaffirmAfterDays;
  const reaffirmBy = isFarAhead ? endOfDay(addDays(confirmedOn, rules.reaffirmAfterDays)) : null;
  const remindAt = reaffirmBy === null ? null : endOfDay(addDays(confirmedOn, rules.reaffirmAfterDays - rules.remindDaysBefore));
  return { validUntil, reaffirmBy, dueAt: remindAt ?? validUntil };
}

const withNothingAwaited = ({ validUntil }: Validity): Validity => ({ validUntil, reaffirmBy: null, dueAt: validUntil });

/** After "it still stands". Once the reminder is due that is the word that was awaited; before, it counts like a new yes. */
export function reaffirmed(anew: Validity, reaffirmBy: string | null, at: Date, rules: ConfirmationRules): Validity {
  const isEarly = reaffirmBy !== null && daysBetween(dayOf(at), dayOf(new Date(reaffirmBy))) >= rules.remindDaysBefore;
  return isEarly ? anew : withNothingAwaited(anew);
}

/** The day before the first day of travel; once that has come, the last. */
export const lastMomentToSpeak = ({ earliest, latest }: Window, at: Date): Date =>
  endOfDay(earliest > dayOf(at) ? addDays(earliest, -1) : latest);

/** For other days within those that a promise covers. */
function validityWithin(window: Window, promise: ConfirmationRow, at: Date, rules: ConfirmationRules): Validity {
  const affirmedAt = new Date(promise.affirmedAt);
  const validity = validityOf(window, affirmedAt, rules);
  // Far ahead of every day that it covers, and yet without a deadline: that was the word of day 30.
  const isReaffirmed = promise.reaffirmBy === null && daysBetween(dayOf(affirmedAt), promise.coversFrom) > rules.reaffirmAfterDays;
  if (validity.reaffirmBy === null || isReaffirmed) return withNothingAwaited(validity);
  // Day 30 may be past: the partner is reminded and has time to answer, which no further move prolongs.
  const soonest = promise.reaffirmBy === null ? endOfDay(addDays(dayOf(at), rules.remindDaysBefore)) : new Date(promise.reaffirmBy);
  const last = lastMomentToSpeak(window, at);
  const grace = soonest < last ? soonest : last;
  return validity.reaffirmBy < grace ? { ...validity, reaffirmBy: grace } : validity;
}

/** null: it stays as it is. A first day that moves alone ends or brings nearer the wait for a word, and asks for no new one. */
export function movedWithin(window: Window, promise: ConfirmationRow, at: Date, rules: ConfirmationRules): Validity | null {
  const validity = validityWithin(window, promise, at, rules);
  if (validity.validUntil.getTime() !== Date.parse(promise.validUntil)) return validity;
  if (!counts(promise) || promise.reaffirmBy === null) return null;
  return validity.reaffirmBy === null || validity.reaffirmBy < new Date(promise.reaffirmBy) ? validity : null;
}

/** Nobody travels on a promise that waits for the word of day 30. Once the window has begun no deadline sees to that. */
export function isAwaitedTooLate(window: Window | null, promise: ConfirmationRow, at: Date, rules: ConfirmationRules): boolean {
  if (window === null || window.earliest > dayOf(at) || !counts(promise)) return false;
  return (movedWithin(window, promise, at, rules) ?? promise).reaffirmBy !== null;
}

const counts = ({ state, inDoubt }: ConfirmationRow): boolean => state === 'standing' && !inDoubt;
