import { departureStep } from '../case-page/next-step.js';
import type { DepartureStep } from '../case-page/next-step.js';
import type { DepartureReadiness, Travel } from './travel.js';

/** Labelled `journey:go.<action>`, and explained by `journey:next.<action>`. */
export type TravelAction = 'dates' | 'rebook' | 'call';
export type NextAction = DepartureStep | { readonly step: TravelAction; readonly because?: undefined };

/** The blocking conditions of a booked journey that no longer matches the travel dates or the reviewed route. */
export const UNUSABLE_JOURNEY: readonly string[] = ['journey-outside-window', 'way-not-reviewed'];

interface Situation {
  readonly prospect: Omit<DepartureReadiness, 'earliest'>;
  readonly travel: Pick<Travel, 'journeys' | 'objection' | 'toCall'>;
  /** The travel window ends before the objection period does. */
  readonly isTooEarly: boolean;
  readonly now: number;
}

const leavesDuringObjection = ({ departsAt }: { readonly departsAt: string }, { objection }: Situation['travel']): boolean =>
  objection?.endsAt != null && Date.parse(departsAt) < Date.parse(objection.endsAt);

/**
 * Checks whether the journey leaves before the objection period ends. Also works before the notification, when `firstDay` assumes that the
 * person is notified today.
 */
export function leavesTooEarly(
  journey: DepartureReadiness['journeys'][number],
  travel: Situation['travel'],
  firstDay: string | undefined,
): boolean {
  if (travel.objection?.endsAt != null) return leavesDuringObjection(journey, travel);
  const day = journey.legs[0]?.departsLocal.slice(0, 10);
  return day !== undefined && firstDay !== undefined && day < firstDay;
}

/** True if the lead partner refused the receiver or arrival point, or was never asked about a contact who is not the confirming partner. */
const hasWrongReceiver = ({ answer, unacceptedLegs }: Travel['journeys'][number]): boolean =>
  answer === 'refused' || (unacceptedLegs.length > 0 && answer !== 'awaited');

/** Returns the next action between approval and departure. */
export function nextAction({ prospect, travel, isTooEarly, now }: Situation): NextAction {
  // New dates need a new decision and a new notification, so they come first.
  if (isTooEarly) return { step: 'dates' };
  const usual = departureStep(prospect, now);
  if (!['journey', 'checks', 'depart'].includes(usual.step) || usual.because === 'has-left') return usual;
  const isUnusable =
    travel.journeys.some(hasWrongReceiver) ||
    prospect.journeys.some((journey) => leavesDuringObjection(journey, travel)) ||
    prospect.obstacles.some(({ code }) => UNUSABLE_JOURNEY.includes(code));
  if (isUnusable) return { step: 'rebook' };
  return travel.toCall.length > 0 ? { step: 'call' } : usual;
}
