import { ALERTS, AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';

const keyOf = (inboxId: string): string => `AL-57:package-received:${inboxId}`;

/**
 * Builds the alert for a received package (AL-57). The package has no referral yet, so the alert names neither a case nor the sender's
 * country.
 */
export const packageReceived = (inboxId: string, keeper: string, expiresAt: Date, at: Date): AttentionRaised =>
  messageOf(AttentionRaised, {
    code: 'AL-57',
    severity: ALERTS['AL-57'].severity,
    dedupeKey: keyOf(inboxId),
    caseRef: null,
    country: null,
    dueAt: expiresAt.toISOString(),
    audience: [{ role: 'identifier', organisation: keeper }],
    authority: keeper,
    reasons: ['package-received'],
    at: at.toISOString(),
  });

export const packageSettled = (inboxId: string, at: Date): AttentionCleared =>
  messageOf(AttentionCleared, { dedupeKey: keyOf(inboxId), at: at.toISOString() });
