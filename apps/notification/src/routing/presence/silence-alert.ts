import { ALERTS, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { Audience } from '@safeguard/contracts';

/** The roles that manage an organisation's accounts, for every kind of organisation. */
const ACCOUNT_MANAGER_ROLES = ['senior-officer', 'partner-coordinator', 'monitor'];

interface Silence {
  readonly id: string;
  readonly organisation: string;
  /** The cause, followed by the subject: an account mark, or an organisation id split into pieces. */
  readonly reasons: string[];
  readonly besides?: readonly Audience[];
}

/** Builds the alert that someone no longer receives alerts (AL-34), so that this never goes unnoticed. */
export function silenceAlert({ id, organisation, reasons, besides = [] }: Silence, at: Date): AttentionRaised {
  return messageOf(AttentionRaised, {
    code: 'AL-34',
    severity: ALERTS['AL-34'].severity,
    dedupeKey: `AL-34:${id}`,
    caseRef: null,
    country: null,
    dueAt: null,
    audience: [{ role: 'operator' }, ...ACCOUNT_MANAGER_ROLES.map((role) => ({ role, organisation })), ...besides],
    reasons,
    at: at.toISOString(),
  });
}
