import { ALERTS, AUTHORITY_AUDIENCES } from '@safeguard/contracts';
import type { AttentionRaised, Audience } from '@safeguard/contracts';
import { authorityAudience, partnerAudience, attentionCleared, attentionRaised } from '../support-request/support-messages.js';
import { arrivalKeys } from './arrival-due.js';

interface Awaited {
  readonly caseRef: string;
  readonly authority: string;
  readonly country: string | null;
  readonly organisation: string | null;
  readonly byLiaison: boolean;
}

/** Returns the partner's coordinator and the monitors, with the authority's officers (AL-17) or the identifiers (AL-19). */
function audienceOf(
  { authority, organisation, byLiaison }: Pick<Awaited, 'authority' | 'organisation' | 'byLiaison'>,
  who: 'officer' | 'identifier',
): Audience[] {
  return [
    ...(organisation === null ? [] : partnerAudience({ organisation, byLiaison })),
    ...(who === 'officer' ? [{ role: 'officer', organisation: authority }] : [{ role: 'identifier' }]),
    { role: 'monitor' },
  ];
}

/** Builds the alert that an arrival was not confirmed or the person was not met (AL-17). */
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

export function clearMissedAlarms(caseRef: string, at: Date, isStillNotMet = false): object[] {
  const { high, critical, ...reported } = arrivalKeys(caseRef);
  return [high, critical, ...(isStillNotMet ? [] : Object.values(reported))].map((key) => attentionCleared(key, at));
}

/**
 * Builds the alert (AL-17) for an arrival dated before a time at which the person was reported as not met. The arrival still counts, so
 * that visits are planned. One report is wrong, and the partner cannot settle which. Nothing clears the alert; an officer or monitor must
 * acknowledge it.
 */
export function contradictionAlarm(arrival: Awaited, report: number, at: Date, { callsAgain = false } = {}): object {
  const { caseRef, authority, country } = arrival;
  const about = { caseRef, authority, country, audience: audienceOf(arrival, 'officer'), reasons: ['arrival-contradicted'] };
  const dedupeKey = `AL-17:${caseRef}:contradicted:${String(report)}`;
  return attentionRaised({ ...about, code: 'AL-17', severity: 'critical', dedupeKey, callsAgain }, at);
}

/** Builds a separate concern alert (AL-19) for each `report`, because the user who acknowledged the first has not seen the next. */
export function concernAlarm(arrival: Awaited, report: number, at: Date, somebodyMissing = false): object {
  const { caseRef, authority, country } = arrival;
  const audience = [...audienceOf(arrival, 'identifier'), ...authorityAudience(authority)];
  const about = { caseRef, authority, country, audience, reasons: ['arrival-concern', ...(somebodyMissing ? ['somebody-missing'] : [])] };
  return attentionRaised({ ...about, code: 'AL-19', severity: 'critical', dedupeKey: `AL-19:${caseRef}:arrival:${String(report)}` }, at);
}

/**
 * Builds the alert (AL-16) that the partner met a person whom the authority records as returned or never departed. Officers get it too,
 * because they must correct the record.
 */
export function unexpectedArrivalAlarm({ caseRef, authority, country }: Awaited, departedAt: Date, at: Date): object {
  const audience = [...ALERTS['AL-16'].audience, 'officer'].map((role) =>
    AUTHORITY_AUDIENCES.includes(role) ? { role, organisation: authority } : { role },
  );
  const about = { caseRef, authority, country, audience, reasons: ['arrived-without-departure'] };
  return attentionRaised(
    { ...about, code: 'AL-16', severity: 'critical', dedupeKey: `AL-16:met:${caseRef}:${departedAt.toISOString()}` },
    at,
  );
}
