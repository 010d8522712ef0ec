import { MAX_AUDIENCE } from '@safeguard/contracts';
import type { AlertWrite } from './alert-write.js';
import { tagOf } from '../routing/audience.js';
import { escalationOf } from './escalation.js';
import type { Escalation, Unacknowledged } from './escalation.js';

/**
 * An alert's escalation state when it was closed to be raised again. `acknowledgeBy` is null if it was acknowledged or needs no
 * acknowledgement.
 */
export interface EscalationState {
  readonly escalations: number;
  readonly acknowledgeBy: string | null;
}

const stepsOf = (alert: Unacknowledged, escalations: number): Escalation[] =>
  Array.from({ length: escalations }, (_, before) => escalationOf(alert, before) ?? []).flat();

/**
 * Gives an alert its predecessor's escalation level and remaining time. The escalation recipients are computed again, because the case may
 * have another authority.
 */
export function withEscalationState(row: AlertWrite, course: EscalationState | undefined): AlertWrite {
  if (course === undefined) return row;
  const { escalations } = course;
  const remaining = course.acknowledgeBy === null ? null : new Date(course.acknowledgeBy);
  // Uses the earlier deadline, because the new alert may be more severe.
  const acknowledgeBy = remaining === null || (row.acknowledgeBy !== null && row.acknowledgeBy < remaining) ? row.acknowledgeBy : remaining;
  const steps = stepsOf(row, escalations);
  const last = steps.at(-1);
  if (last === undefined) return { ...row, acknowledgeBy };
  const tags = [...new Set([...row.tags, ...steps.flatMap(({ audience }) => audience.map(tagOf))])];
  // An escalated alert gets its own storm key, because escalation recipients would not see it in an unescalated group.
  return { ...row, acknowledgeBy, escalations, escalatedTo: last.to, tags, stormKey: `${row.stormKey}|${last.to}` };
}

/** Adds the escalation recipients for notifications and change notices, because the stored audience does not include them. */
export function withEscalationAudience<A extends Unacknowledged & { readonly escalations?: number }>(alert: A): A {
  if (alert.escalations === undefined) return alert;
  const all = [...alert.audience, ...stepsOf(alert, alert.escalations).flatMap(({ audience }) => audience)];
  return { ...alert, audience: [...new Map(all.map((entry) => [tagOf(entry), entry])).values()].slice(0, MAX_AUDIENCE) };
}
