import { MOST_AUDIENCE } from '@safeguard/contracts';
import type { AlertWrite } from './alert-write.js';
import { tagOf } from './audience.js';
import { escalationOf } from './escalation.js';
import type { Escalation, Unacknowledged } from './escalation.js';

/** How far an alert had come when it was closed to be raised anew. `acknowledgeBy` null: it was taken on, or nobody need. */
export interface Course {
  readonly escalations: number;
  readonly acknowledgeBy: string | null;
}

const stepsOf = (alert: Unacknowledged, escalations: number): Escalation[] =>
  Array.from({ length: escalations }, (_, before) => escalationOf(alert, before) ?? []).flat();

/** As high up as its predecessor, with the time that one had left. Who is above is asked anew: the case may have another authority. */
export function goneUp(row: AlertWrite, course: Course | undefined): AlertWrite {
  if (course === undefined) return row;
  const { escalations } = course;
  const left = course.acknowledgeBy === null ? null : new Date(course.acknowledgeBy);
  // What is said now may be graver, and allow less.
  const acknowledgeBy = left === null || (row.acknowledgeBy !== null && row.acknowledgeBy < left) ? row.acknowledgeBy : left;
  const steps = stepsOf(row, escalations);
  const last = steps.at(-1);
  if (last === undefined) return { ...row, acknowledgeBy };
  const tags = [...new Set([...row.tags, ...steps.flatMap(({ audience }) => audience.map(tagOf))])];
  // A kind of its own: in a group that has not gone up, those above would not see it.
  return { ...row, acknowledgeBy, escalations, escalatedTo: last.to, tags, stormKey: `${row.stormKey}|${last.to}` };
}

/** For telling and hints: the audience that is stored names none of those whom it went up to. */
export function withThoseAbove<A extends Unacknowledged & { readonly escalations?: number }>(alert: A): A {
  if (alert.escalations === undefined) return alert;
  const all = [...alert.audience, ...stepsOf(alert, alert.escalations).flatMap(({ audience }) => audience)];
  return { ...alert, audience: [...new Map(all.map((entry) => [tagOf(entry), entry])).values()].slice(0, MOST_AUDIENCE) };
}
