import { ALERTS, AttentionRaised, dayOf, messageOf } from '@safeguard/contracts';

/** Builds the full-disk alert (AL-104) for operators. Its dedupe key allows one alert a day, however many uploads fail. */
export function fullDiskAlert(at: Date): AttentionRaised {
  const { severity, audience } = ALERTS['AL-104'];
  return messageOf(AttentionRaised, {
    code: 'AL-104',
    severity,
    dedupeKey: `AL-104:${dayOf(at)}`,
    caseRef: null,
    country: null,
    dueAt: null,
    audience: audience.map((role) => ({ role })),
    reasons: ['evidence-disk'],
    at: at.toISOString(),
  });
}
