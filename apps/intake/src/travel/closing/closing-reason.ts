import { DAY_MS, SEARCH_PERIOD_DAYS } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';

/** The reasons for closing a case, and the states in which each is allowed (docs/concepts/lifecycle.md#states). */
export const CLOSING_REASONS = {
  'follow-up-complete': { from: ['in-follow-up'] },
  'monitoring-declined': { from: ['arrived', 'in-follow-up'] },
  untraceable: { from: ['departed', 'departed-outside', 'arrived', 'in-follow-up'] },
  death: { from: 'any' },
  // Not allowed in transit, because on a closed case no boarding can be stopped and a court order raises no alert.
  transferred: { from: 'not-on-the-way' },
  duplicate: { from: 'before-departure' },
  'registered-in-error': { from: 'before-departure' },
  'refusal-final': { from: ['refused'] },
  withdrawn: { from: ['withdrawn'] },
} as const satisfies Record<string, { readonly from: readonly ReturnState[] | 'any' | 'not-on-the-way' | 'before-departure' }>;

/**
 * Reasons that need a senior officer, because they remove the case from other users' work. For example, the family guard (G-14) ignores a
 * closed case.
 */
export const SENIOR_REASONS: readonly string[] = ['duplicate', 'registered-in-error', 'transferred'];

export type ClosingReason = keyof typeof CLOSING_REASONS;
export const CLOSING_REASON_CODES = Object.keys(CLOSING_REASONS) as ClosingReason[];

/** The time, attempts and contact methods after which the person counts as untraceable (T-14). */
export const UNTRACEABLE = { days: SEARCH_PERIOD_DAYS, attempts: 4, ways: 2 } as const;

const TRAVELLED: readonly ReturnState[] = ['departed', 'departed-outside', 'arrived', 'in-follow-up'];

export interface ContactAttempt {
  readonly at: Date;
  readonly way: string;
}

export interface ClosingCase {
  readonly state: ReturnState;
  /** After a refusal, the person awaits the notification or the outcome of protection. */
  readonly isPersonWaiting?: boolean;
  /** The last follow-up of the plan was recorded. */
  readonly followUpComplete: boolean;
  /** The person ended or declined monitoring (CN-05). */
  readonly monitoringDeclined: boolean;
  /** Null if no arrival is on record. */
  readonly arrivalSafe: boolean | null;
  /** The last contact with the person: the departure, the arrival or a follow-up. */
  readonly lastHeardAt: Date | null;
  readonly attempts: readonly ContactAttempt[];
}

export type ClosingRefusal =
  | 'already-closed'
  | 'not-from-this-state'
  | 'person-waits'
  | 'follow-up-not-complete'
  | 'monitoring-not-declined'
  | 'arrival-not-safe'
  | 'T-14-days'
  | 'T-14-attempts'
  | 'T-14-ways';

function stateAllows(reason: ClosingReason, state: ReturnState): boolean {
  const { from } = CLOSING_REASONS[reason];
  if (from === 'any') return state !== 'draft';
  if (from === 'not-on-the-way') return state !== 'draft' && state !== 'departed';
  if (from === 'before-departure') return !TRAVELLED.includes(state) && state !== 'draft';
  return (from as readonly ReturnState[]).includes(state);
}

function untraceableRefusals(closing: ClosingCase, now: Date): ClosingRefusal[] {
  const since = closing.lastHeardAt;
  // Only attempts made after the last contact with the person count.
  const attempts = closing.attempts.filter(({ at }) => at <= now && (since === null || at >= since));
  const refusals: ClosingRefusal[] = [];
  if (since === null || now.getTime() - since.getTime() < UNTRACEABLE.days * DAY_MS) refusals.push('T-14-days');
  // Counts attempts with the same timestamp only once.
  if (new Set(attempts.map(({ at }) => at.getTime())).size < UNTRACEABLE.attempts) refusals.push('T-14-attempts');
  if (new Set(attempts.map(({ way }) => way)).size < UNTRACEABLE.ways) refusals.push('T-14-ways');
  return refusals;
}

/**
 * Returns every reason why the case may not be closed for `reason`. Lack of contact never counts as the person being well
 * (docs/concepts/follow-up.md).
 */
export function closingRefusals(reason: ClosingReason, closing: ClosingCase, now: Date): ClosingRefusal[] {
  if (closing.state === 'closed') return ['already-closed'];
  if (!stateAllows(reason, closing.state)) return ['not-from-this-state'];
  if (closing.isPersonWaiting === true && reason !== 'death') return ['person-waits'];
  switch (reason) {
    case 'follow-up-complete':
      return closing.followUpComplete ? [] : ['follow-up-not-complete'];
    case 'monitoring-declined':
      return [
        ...(closing.monitoringDeclined ? [] : (['monitoring-not-declined'] as const)),
        ...(closing.arrivalSafe === true ? [] : (['arrival-not-safe'] as const)),
      ];
    case 'untraceable':
      return untraceableRefusals(closing, now);
    case 'death':
    case 'transferred':
    case 'duplicate':
    case 'registered-in-error':
    case 'refusal-final':
    case 'withdrawn':
      return [];
    default:
      return reason satisfies never;
  }
}
