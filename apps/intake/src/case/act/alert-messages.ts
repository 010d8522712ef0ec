import { ALERTS, AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { AlertCode, Severity } from '@safeguard/contracts';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { audienceOf, countryFor } from '../state/state-change.js';

export interface AlertOptions {
  /** Distinguishes alerts with the same code and case, for example by an objection's or a journey's id. */
  readonly subject?: string;
  readonly severity?: Severity;
  readonly reasons?: readonly string[];
  readonly dueAt?: Date;
  readonly at: Date;
  /** Overrides the alert's default audience. */
  readonly audience?: AttentionRaised['audience'];
}

/**
 * Builds a distinct subject for each occurrence of an event. With a shared key, a user who acknowledged the first alert would never see the
 * second.
 */
export const occurrenceSubject = (at: Date): string => at.getTime().toString(36);

/** Builds a subject from the random end of an id, so that the key stays short. */
export const subjectOf = (id: string): string => id.slice(-12);

const keyOf = (code: AlertCode, caseRef: string, subject?: string): string =>
  subject === undefined ? `${code}:${caseRef}` : `${code}:${subject}:${caseRef}`;

/**
 * Builds an alert that an action raises (docs/reference/generated/alerts.md). The alert ends by acknowledgement or by a dedicated action.
 * Alerts caused by the case's data or by time are raised by the state derivation instead.
 */
export function raisedAlert(code: AlertCode, snapshot: CaseSnapshot, options: AlertOptions): AttentionRaised {
  const audience = options.audience ?? audienceOf(code, snapshot);
  return messageOf(AttentionRaised, {
    code,
    severity: options.severity ?? ALERTS[code].severity,
    dedupeKey: keyOf(code, snapshot.caseRef, options.subject),
    caseRef: snapshot.caseRef,
    country: countryFor(audience, snapshot),
    dueAt: options.dueAt?.toISOString() ?? null,
    audience,
    authority: snapshot.organisation,
    reasons: [...(options.reasons ?? [])],
    at: options.at.toISOString(),
  });
}

export function clearedAlert(code: AlertCode, snapshot: Pick<CaseSnapshot, 'caseRef'>, at: Date, subject?: string): AttentionCleared {
  return messageOf(AttentionCleared, { dedupeKey: keyOf(code, snapshot.caseRef, subject), at: at.toISOString() });
}
