import { DAY_MS, SOUGHT_DAYS } from '@safeguard/contracts';
import type { ReturnState } from '@safeguard/contracts';

/** Why a case is closed, and from which states (docs/concepts/lifecycle.md#states). */
export const CLOSING_REASONS = {
  'follow-up-complete': { from: ['in-follow-up'] },
  'monitoring-declined': { from: ['arrived', 'in-follow-up'] },
  untraceable: { from: ['departed', 'departed-outside', 'arrived', 'in-follow-up'] },
  death: { from: 'any' },
  // On a closed case nobody stops a boarding, and a court's order calls nobody.
  transferred: { from: 'not-on-the-way' },
  duplicate: { from: 'before-departure' },
  'registered-in-error': { from: 'before-departure' },
  'refusal-final': { from: ['refused'] },
  withdrawn: { from: ['withdrawn'] },
} as const satisfies Record<string, { readonly from: readonly ReturnState[] | 'any' | 'not-on-the-way' | 'before-departure' }>;

/** Reasons that make a case vanish from the work of others: a senior officer answers for them (G-14 no longer waits for a closed case). */
export const SENIOR_REASONS: readonly string[] = ['duplicate', 'registered-in-error', 'transferred'];

export type ClosingReason = keyof typeof CLOSING_REASONS;
export const CLOSING_REASON_CODES = Object.keys(CLOSING_REASONS) as ClosingReason[];

/** T-14: the person counts as untraceable after this time and these attempts. */
export const UNTRACEABLE = { days: SOUGHT_DAYS, attempts: 4, ways: 2 } as const;

const TRAVELLED: readonly ReturnState[] = ['departed', 'departed-outside', 'arrived', 'in-follow-up'];

export interface ContactAttempt {
  readonly at: Date;
  readonly way: string;
}

export interface ClosingCase {
  readonly state: ReturnState;
  /** The last follow-up of the plan was recorded. */
  readonly followUpComplete: boolean;
  /** The person ended or declined monitoring (CN-05). */
  readonly monitoringDeclined: boolean;
  /** null: no arrival on record. */
  readonly arrivalSafe: boolean | null;
  /** Last sign of the person: arrival, follow-up, departure. */
  readonly lastHeardAt: Date | null;
  readonly attempts: readonly ContactAttempt[];
}

export type ClosingRefusal =
  | 'already-closed'
  | 'not-from-this-state'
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
  // An attempt counts when it was made after the last sign of the person: calls before it say nothing.
  const attempts = closing.attempts.filter(({ at }) => at <= now && (since === null || at >= since));
  const refusals: ClosingRefusal[] = [];
  if (since === null || now.getTime() - since.getTime() < UNTRACEABLE.days * DAY_MS) refusals.push('T-14-days');
  // One attempt that is listed four times is still one.
  if (new Set(attempts.map(({ at }) => at.getTime())).size < UNTRACEABLE.attempts) refusals.push('T-14-attempts');
  if (new Set(attempts.map(({ way }) => way)).size < UNTRACEABLE.ways) refusals.push('T-14-ways');
  return refusals;
}

/** Every reason why the case may not be closed for `reason`. Silence is never recorded as "well" (docs/concepts/follow-up.md). */
export function closingRefusals(reason: ClosingReason, closing: ClosingCase, now: Date): ClosingRefusal[] {
  if (closing.state === 'closed') return ['already-closed'];
  if (!stateAllows(reason, closing.state)) return ['not-from-this-state'];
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
