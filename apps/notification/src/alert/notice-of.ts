import type { Severity } from '@safeguard/contracts';
import type { Notice } from '../text/notice.js';

/** Builds the notice for an alert: its code, references and due time. The alert's reasons are never sent out. */
export function noticeOf(
  alert: {
    readonly alertId: string;
    readonly version: number;
    readonly raisedAt: string | Date;
    readonly code: string;
    readonly severity: Severity;
    readonly caseRef: string | null;
    readonly country: string | null;
    readonly dueAt: string | Date | null;
    readonly acknowledgeBy: Date | null;
    readonly count?: number;
  },
  kind: 'raised' | 'escalated',
  at = alert.raisedAt,
): Notice {
  const { alertId, version, code, severity, caseRef, country, dueAt, acknowledgeBy, count = 1 } = alert;
  const due = dueAt ?? acknowledgeBy;
  const times = { dueAt: due === null ? null : new Date(due).toISOString(), occurredAt: new Date(at).toISOString() };
  return { kind, code, severity, alertId, version, caseRef, country, state: null, count, ...times };
}
