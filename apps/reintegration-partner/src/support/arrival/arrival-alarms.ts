import { ALERTS, OF_THE_AUTHORITY } from '@safeguard/contracts';
import type { AttentionRaised, Audience } from '@safeguard/contracts';
import { answersFor, attentionCleared, attentionRaised } from '../support-request/support-messages.js';
import { arrivalKeys } from './arrival-due.js';

interface Awaited {
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}

/** `officer` of the authority (AL-17) or the competent authority (AL-19), with monitors and the partner's coordinator. */
function audienceOf(
  { authority, organisation, byLiaison }: Pick<Awaited, 'authority' | 'organisation' | 'byLiaison'>,
  who: 'officer' | 'identifier',
): Audience[] {
  return [
    ...(organisation === null ? [] : answersFor({ organisation, byLiaison })),
    ...(who === 'officer' ? [{ role: 'officer', organisation: authority }] : [{ role: 'identifier' }]),
    { role: 'monitor' },
  ];
}

/** AL-17. */
export function missedAlarm(
  arrival: Awaited,
  which: keyof ReturnType<typeof arrivalKeys>,
  reasons: readonly string[],
  at: Date,
  { callsAgain = false } = {},
): AttentionRaised {
  const { caseRef, authority, country } = arrival;
  const dedupeKey = arrivalKeys(caseRef)[which];
  const severity = which === 'high' ? 'high' : 'critical';
  return attentionRaised(
    { code: 'AL-17', severity, dedupeKey, caseRef, authority, country, audience: audienceOf(arrival, 'officer'), reasons, callsAgain },
    at,
  );
}

export function missedNoMore(caseRef: string, at: Date, isStillNotMet = false): object[] {
  const { high, critical, ...reported } = arrivalKeys(caseRef);
  return [high, critical, ...(isStillNotMet ? [] : Object.values(reported))].map((key) => attentionCleared(key, at));
}

/**
 * AL-17: she is said to have been met before an hour at which nobody had come. The arrival counts, so that visits are planned; but one
 * report is wrong, and the partner's word does not settle which. Nothing clears this: an officer or a monitor takes it on.
 */
export function contradictionAlarm(arrival: Awaited, report: number, at: Date, { callsAgain = false } = {}): object {
  const { caseRef, authority, country } = arrival;
  const about = { caseRef, authority, country, audience: audienceOf(arrival, 'officer'), reasons: ['arrival-contradicted'] };
  const dedupeKey = `AL-17:${caseRef}:contradicted:${String(report)}`;
  return attentionRaised({ ...about, code: 'AL-17', severity: 'critical', dedupeKey, callsAgain }, at);
}

/** AL-19, of each `report` by itself: whoever took on the first has not heard of the next. */
export function worryAlarm(arrival: Awaited, report: number, at: Date, somebodyMissing = false): object {
  const { caseRef, authority, country } = arrival;
  // The search along the journey is the officers'.
  const audience = [...audienceOf(arrival, 'identifier'), ...(somebodyMissing ? [{ role: 'officer', organisation: authority }] : [])];
  const about = { caseRef, authority, country, audience, reasons: ['arrival-concern', ...(somebodyMissing ? ['somebody-missing'] : [])] };
  return attentionRaised({ ...about, code: 'AL-19', severity: 'critical', dedupeKey: `AL-19:${caseRef}:arrival:${String(report)}` }, at);
}

/** AL-16: the authority says that she came back or never left, and the partner has met her. Officers too, who have the record to put right. */
export function metAfterAll({ caseRef, authority, country }: Awaited, departedAt: Date, at: Date): object {
  const audience = [...ALERTS['AL-16'].audience, 'officer'].map((role) =>
    OF_THE_AUTHORITY.includes(role) ? { role, organisation: authority } : { role },
  );
  const about = { caseRef, authority, country, audience, reasons: ['arrived-without-departure'] };
  return attentionRaised(
    { ...about, code: 'AL-16', severity: 'critical', dedupeKey: `AL-16:met:${caseRef}:${departedAt.toISOString()}` },
    at,
  );
}
