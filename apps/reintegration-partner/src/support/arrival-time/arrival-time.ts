import type { SupportCondition } from '@safeguard/contracts';
import type { ConfirmationRow } from '../support-request/support-case.js';

/** What became of an hour of arrival that a partner is asked to accept. */
export const HOUR_STATES = ['asked', 'awaiting-call-back', 'accepted', 'refused'] as const;
export type HourState = (typeof HOUR_STATES)[number];

export interface ArrivalHour {
  readonly arrivesAt: string;
  readonly timeZone: string | null;
  readonly state: HourState;
  readonly refusalId: string | null;
  readonly othersConditions: readonly SupportCondition[];
}

/** What whoever leads is told of the conditions of other promises. The rest is not about the hour, and may hint at health. */
export const HOUR_CONDITIONS = ['arrival-by-day', 'notice-48h'] as const satisfies readonly SupportCondition[];

type Conditions = Pick<ConfirmationRow, 'conditions' | 'othersConditions'>;

/** Once it is, it stays so: intake does not forget it either. */
export const isConditional = ({ conditions, othersConditions }: Conditions): boolean => conditions.length > 0 || othersConditions !== null;

/** A plain yes stands for the first hour that is planned, whichever it is; under conditions it stands for none before the partner has seen it. */
export const isAskedOf = (lead: Conditions, hour: { readonly first: boolean }): boolean => !hour.first || isConditional(lead);

/** The same in SQL, of `confirmation k` and `arrival_hour h`. */
export const IS_HOUR_ASKED = `(NOT h.is_first OR k.conditions <> '{}' OR k.others_conditions IS NOT NULL)`;

/** Of `arrival_hour h`: the travel dates of this request have moved, and the journey was not rebooked. */
export const isOutsideDates = (requestId: string): string => `EXISTS (SELECT FROM support_request dates
  WHERE dates.support_request_id = ${requestId} AND h.arrives_on NOT BETWEEN dates.earliest AND dates.latest)`;

/** On which those who do not lead have said yes, as far as it is about the hour. */
export const conditionsOfOthers = (confirmations: readonly ConfirmationRow[]): SupportCondition[] =>
  HOUR_CONDITIONS.filter((each) =>
    confirmations.some(({ lead, state, conditions }) => !lead && state === 'standing' && conditions.includes(each)),
  );

export const isAnyNew = (conditions: readonly string[] | null, known: readonly string[] | null | undefined): boolean =>
  (conditions ?? []).some((each) => known?.includes(each) !== true);
