import type { ReturnState, Severity } from '@safeguard/contracts';

/**
 * What any channel may say (docs/reference/generated/alerts.md): code, case reference, country, due time and link. Nothing about the
 * person.
 */
export interface Notice {
  readonly kind: 'raised' | 'escalated' | 'event' | 'test' | 'away-soon' | 'away' | 'removed';
  /** AL-xx, or the type of an event. */
  readonly code: string;
  readonly severity: Severity | null;
  readonly alertId: string | null;
  readonly caseRef: string | null;
  readonly country: string | null;
  /** The code of a return's new state or a country's new risk level. */
  readonly state: string | null;
  readonly dueAt: string | null;
  /** The number of alerts in the group, or 1 for a single alert. */
  readonly count: number;
  /**
   * When the event happened, not when this service received it. This field and `version` are missing from notices written by older releases
   * and from notices that go to no webhook.
   */
  readonly occurredAt?: string;
  /** The alert's version after this event. */
  readonly version?: number | null;
}

/** These alerts escalate only within the complaints body. Mail, text messages and calendars do not show their code, title or case. */
export const CONFIDENTIAL_ALERTS: readonly string[] = ['AL-59', 'AL-60'];

/** The fields of a notice that concerns no case. */
export const NO_CASE_FIELDS: Omit<Notice, 'kind' | 'code'> = {
  severity: null,
  alertId: null,
  caseRef: null,
  country: null,
  state: null,
  dueAt: null,
  count: 1,
};

/** Several notices in one message. `items` holds the most urgent of the `total` notices. */
export interface Digest {
  readonly kind: 'digest';
  readonly total: number;
  readonly items: readonly Notice[];
}

export type Content = Notice | Digest;

export function isReturnState(state: string, states: Readonly<Record<ReturnState, string>>): state is ReturnState {
  return Object.hasOwn(states, state);
}
