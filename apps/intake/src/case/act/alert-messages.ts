import { ALERTS, AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { AlertCode, Severity } from '@safeguard/contracts';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { audienceOf, countryFor } from '../state/state-change.js';

export interface Raise {
  /** Tells two alerts of one code and case apart: an objection's id, a journey's. */
  readonly subject?: string;
  readonly severity?: Severity;
  readonly reasons?: readonly string[];
  readonly dueAt?: Date;
  readonly at: Date;
  /** Whom it is for, where that is not what the alert says of itself. */
  readonly audience?: AttentionRaised['audience'];
}

/** The subject of what may happen again: under one key, whoever took on the first time would never hear of the second. */
export const thisTime = (at: Date): string => at.getTime().toString(36);

/** The subject of what has an id: its random end, so that the key stays short. */
export const subjectOf = (id: string): string => id.slice(-12);

const keyOf = (code: AlertCode, caseRef: string, subject?: string): string =>
  subject === undefined ? `${code}:${caseRef}` : `${code}:${subject}:${caseRef}`;

/**
 * An alert that an act raises (docs/reference/generated/alerts.md). What follows from the record or the time is raised by the derivation of
 * the state; an act is over when it is recorded, so its alert ends by acknowledgement or by an act of its own.
 */
export function raised(code: AlertCode, standing: CaseSnapshot, raise: Raise): AttentionRaised {
  const audience = raise.audience ?? audienceOf(code, standing);
  return messageOf(AttentionRaised, {
    code,
    severity: raise.severity ?? ALERTS[code].severity,
    dedupeKey: keyOf(code, standing.caseRef, raise.subject),
    caseRef: standing.caseRef,
    country: countryFor(audience, standing),
    dueAt: raise.dueAt?.toISOString() ?? null,
    audience,
    authority: standing.organisation,
    reasons: [...(raise.reasons ?? [])],
    at: raise.at.toISOString(),
  });
}

export function cleared(code: AlertCode, standing: Pick<CaseSnapshot, 'caseRef'>, at: Date, subject?: string): AttentionCleared {
  return messageOf(AttentionCleared, { dedupeKey: keyOf(code, standing.caseRef, subject), at: at.toISOString() });
}
