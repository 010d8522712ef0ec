import type { ServiceCode } from '@safeguard/contracts';
import { daysShown } from '../../catalogue/need/support-need.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import type { RemainingPlaces } from './reserve.js';

/** A partner's confirmation of all or some services. */
export interface Answer {
  readonly services: readonly ServiceCode[];
  readonly coversFrom: string;
  readonly coversTo: string;
  /** Whether any conflict of interest applies (docs/concepts/support.md). Confirming without it declares that none does. */
  readonly conflictOfInterest: boolean;
}

export interface AnswerContext {
  readonly closed: boolean;
  readonly need: SupportNeed;
  readonly today: string;
  /** Services the partner was asked for. */
  readonly offered: readonly ServiceCode[];
  /** Services somebody has confirmed already. */
  readonly taken: ReadonlySet<ServiceCode>;
  /** Why the partner may not be offered anything today. */
  readonly partnerObstacles: readonly string[];
  /** The remaining places if they are too few on the named days, otherwise null. */
  readonly left: readonly RemainingPlaces[] | null;
}

/**
 * The error returned to the caller when a confirmation is rejected. It never reveals more than an offer may reveal
 * (docs/concepts/support.md).
 */
export interface Refusal {
  readonly slug: string;
  readonly status: 409;
  readonly detail: string;
  readonly members?: Readonly<Record<string, unknown>>;
}

/** Returns the first reason why the partner's confirmation cannot be accepted, or null if it can. */
export function confirmationRefusal(answer: Answer, context: AnswerContext): Refusal | null {
  const { need, today, offered, taken } = context;
  if (context.closed) return { slug: 'request-closed', status: 409, detail: 'The return is no longer planned, so the request is closed.' };
  if (need.window === null || need.country === null || need.window.latest < today) {
    return { slug: 'window-passed', status: 409, detail: 'The travel dates have passed or were removed. The authority must set new ones.' };
  }
  if (context.partnerObstacles.length > 0) {
    const members = { reasons: context.partnerObstacles };
    return {
      slug: 'partner-not-eligible',
      status: 409,
      detail: 'This partner is not eligible to support this person. `reasons` says why.',
      members,
    };
  }
  if (answer.conflictOfInterest) {
    return {
      slug: 'conflict-of-interest',
      status: 409,
      detail: 'A partner with a conflict of interest cannot confirm. Decline with the reason `conflict-of-interest`.',
    };
  }
  const notOffered = answer.services.filter((code) => !offered.includes(code));
  if (notOffered.length > 0) {
    const members = { services: notOffered };
    return { slug: 'not-offered', status: 409, detail: 'This partner was not asked for these services.', members };
  }
  if (answer.services.every((code) => taken.has(code))) {
    return {
      slug: 'already-covered',
      status: 409,
      detail: 'These services are already confirmed.',
      members: { services: answer.services },
    };
  }
  // Capacity is checked before the dates. Otherwise a partner that reports being full could probe dates one by one without risking a
  // confirmation.
  if (context.left !== null) {
    return {
      slug: 'capacity-exhausted',
      status: 409,
      detail: 'There are not enough free places. `left` shows what is available.',
      members: { left: context.left },
    };
  }
  if (answer.coversFrom > need.window.earliest || answer.coversTo < need.window.latest) {
    const members = { plannedWeeks: daysShown(need, need.window) };
    return {
      slug: 'window-not-covered',
      status: 409,
      detail: '`coversFrom` and `coversTo` must cover all travel dates. Use the dates in `plannedWeeks`.',
      members,
    };
  }
  return null;
}
