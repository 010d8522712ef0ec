import { addDays, dayOf, daysBetween } from '@safeguard/contracts';
import { endOfDay } from '../../catalogue/calendar/days.js';
import type { ConfirmationRules } from '../../catalogue/service-catalogue.js';
import type { Window } from '../../catalogue/need/support-need.js';
import type { ConfirmationRow } from './support-case.js';

export interface Validity {
  /** Three days after the last day of the travel window (docs/concepts/support.md). */
  readonly validUntil: Date;
  /** For a confirmation given more than 30 days ahead, the time at which it lapses unless reaffirmed. Otherwise null. */
  readonly reaffirmBy: Date | null;
  /** When the service must check the confirmation again. */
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

/**
 * Returns the validity after a reaffirmation. Once the reminder is due, a reaffirmation meets the deadline. Before that, it counts as a new
 * confirmation.
 */
export function reaffirmed(renewed: Validity, reaffirmBy: string | null, at: Date, rules: ConfirmationRules): Validity {
  const isEarly = reaffirmBy !== null && daysBetween(dayOf(at), dayOf(new Date(reaffirmBy))) >= rules.remindDaysBefore;
  return isEarly ? renewed : withNothingAwaited(renewed);
}

/** Returns the last moment to reply: the end of the day before travel begins or, once travel has begun, the end of the last travel day. */
export const lastMomentToAnswer = ({ earliest, latest }: Window, at: Date): Date =>
  endOfDay(earliest > dayOf(at) ? addDays(earliest, -1) : latest);

/** Returns the validity for new travel dates that lie within the dates that a confirmation covers. */
function validityWithin(window: Window, confirmation: ConfirmationRow, at: Date, rules: ConfirmationRules): Validity {
  const affirmedAt = new Date(confirmation.affirmedAt);
  const validity = validityOf(window, affirmedAt, rules);
  // If a confirmation was given far ahead of its dates and has no reaffirmation deadline, its day-30 reaffirmation is already done.
  const isReaffirmed =
    confirmation.reaffirmBy === null && daysBetween(dayOf(affirmedAt), confirmation.coversFrom) > rules.reaffirmAfterDays;
  if (validity.reaffirmBy === null || isReaffirmed) return withNothingAwaited(validity);
  // Day 30 may have passed. The partner is then reminded and gets time to reply, which no further date change extends.
  const soonest =
    confirmation.reaffirmBy === null ? endOfDay(addDays(dayOf(at), rules.remindDaysBefore)) : new Date(confirmation.reaffirmBy);
  const last = lastMomentToAnswer(window, at);
  const grace = soonest < last ? soonest : last;
  return validity.reaffirmBy < grace ? { ...validity, reaffirmBy: grace } : validity;
}

/**
 * Returns the validity for the moved travel dates, or null if it is unchanged. Moving only the first day can end or shorten the wait for a
 * reaffirmation, but never starts such a wait.
 */
export function movedWithin(window: Window, confirmation: ConfirmationRow, at: Date, rules: ConfirmationRules): Validity | null {
  const validity = validityWithin(window, confirmation, at, rules);
  if (validity.validUntil.getTime() !== Date.parse(confirmation.validUntil)) return validity;
  if (!isValid(confirmation) || confirmation.reaffirmBy === null) return null;
  return validity.reaffirmBy === null || validity.reaffirmBy < new Date(confirmation.reaffirmBy) ? validity : null;
}

/**
 * Whether the travel window has begun while the confirmation still awaits its day-30 reaffirmation. Nobody may travel on such a
 * confirmation, and by then no deadline enforces that.
 */
export function isAwaitedTooLate(window: Window | null, confirmation: ConfirmationRow, at: Date, rules: ConfirmationRules): boolean {
  if (window === null || window.earliest > dayOf(at) || !isValid(confirmation)) return false;
  return (movedWithin(window, confirmation, at, rules) ?? confirmation).reaffirmBy !== null;
}

const isValid = ({ state, inDoubt }: ConfirmationRow): boolean => state === 'standing' && !inDoubt;
