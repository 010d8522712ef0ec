import type { components } from '../../shared/api/schema.js';

type Entry = Pick<components['schemas']['AuditEntryView'], 'action' | 'subject' | 'detail'>;

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;
/** Matches actions whose subject, if it is an id, is a case. Imports are excluded, because their subject is the job. */
const ON_A_CASE =
  /^(return\.(?!(cancel-)?import$)|(approval|arrival|case|concern|document|erasure|follow-up|handover|identity|objection|person|risk-review|support-request)\.)/;

const isId = (value: unknown): value is string => typeof value === 'string' && UUID.test(value);

/** The cases that an entry concerns: its subject, or those that a list or search showed. */
export function casesOf({ action, subject, detail }: Entry): string[] {
  if (!ON_A_CASE.test(action)) return [];
  const { shown } = detail;
  return (Array.isArray(shown) ? (shown as unknown[]) : [subject]).filter(isId);
}

/** The country that an entry concerns, if its subject is one. */
export const countryOf = ({ subject }: Entry): string | undefined => (/^[A-Z]{2}$/.test(subject) ? subject : undefined);

/** The states before and after an action that changed the state of a case. */
export function stateChangeOf({ detail: { state } }: Entry): readonly [string, string] | undefined {
  const [before, after] = Array.isArray(state) ? (state as unknown[]) : [];
  return typeof before === 'string' && typeof after === 'string' && before !== after ? [before, after] : undefined;
}
