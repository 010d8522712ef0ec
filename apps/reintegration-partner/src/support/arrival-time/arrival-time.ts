import type { SupportCondition } from '@safeguard/contracts';
import type { ConfirmationRow } from '../support-request/support-case.js';

/** The states of an arrival time that a partner is asked to accept. */
export const ARRIVAL_TIME_STATES = ['asked', 'awaiting-call-back', 'accepted', 'refused'] as const;
export type ArrivalTimeState = (typeof ARRIVAL_TIME_STATES)[number];

export interface ArrivalHour {
  readonly arrivesAt: string;
  readonly timeZone: string | null;
  readonly state: ArrivalTimeState;
  readonly refusalId: string | null;
  readonly othersConditions: readonly SupportCondition[];
}

/**
 * The conditions of other confirmations that the lead partner is told about. The rest do not concern the arrival time, and may hint at
 * health.
 */
export const ARRIVAL_TIME_CONDITIONS = ['arrival-by-day', 'notice-48h'] as const satisfies readonly SupportCondition[];

type Conditions = Pick<ConfirmationRow, 'conditions' | 'othersConditions'>;

/** A confirmation that was once conditional remains conditional, because intake continues to treat it as conditional. */
export const isConditional = ({ conditions, othersConditions }: Conditions): boolean => conditions.length > 0 || othersConditions !== null;

/**
 * Whether the lead must accept this time. An unconditional confirmation covers the first planned time. A conditional confirmation covers no
 * time that the partner has not seen.
 */
export const isAskedOf = (lead: Conditions, hour: { readonly first: boolean }): boolean => !hour.first || isConditional(lead);

/** The SQL form of `isAskedOf`, for `confirmation k` and `arrival_hour h`. */
export const IS_ARRIVAL_TIME_ASKED = `(NOT h.is_first OR k.conditions <> '{}' OR k.others_conditions IS NOT NULL)`;

/** An SQL condition on `arrival_hour h`: the request's travel dates have moved, and the journey was not rebooked. */
export const isOutsideDates = (requestId: string): string => `EXISTS (SELECT FROM support_request dates
  WHERE dates.support_request_id = ${requestId} AND h.arrives_on NOT BETWEEN dates.earliest AND dates.latest)`;

/** Returns the conditions about the arrival time under which other partners than the lead have confirmed. */
export const conditionsOfOthers = (confirmations: readonly ConfirmationRow[]): SupportCondition[] =>
  ARRIVAL_TIME_CONDITIONS.filter((each) =>
    confirmations.some(({ lead, state, conditions }) => !lead && state === 'standing' && conditions.includes(each)),
  );

export const isAnyNew = (conditions: readonly string[] | null, known: readonly string[] | null | undefined): boolean =>
  (conditions ?? []).some((each) => known?.includes(each) !== true);
