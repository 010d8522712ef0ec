import { ALERTS, AttentionRaised, messageOf } from '@safeguard/contracts';
import type { Audience } from '@safeguard/contracts';

/** Who answers for the accounts of an organisation, whatever it is. */
const ANSWERS_FOR_ACCOUNTS = ['senior-officer', 'partner-coordinator', 'monitor'];

interface Silence {
  readonly id: string;
  readonly organisation: string;
  /** Why, and then who: the mark of an account, or an organisation in pieces. */
  readonly reasons: string[];
  readonly besides?: readonly Audience[];
}

/** Somebody is sent no alerts any more (AL-34): that never happens unnoticed. */
export function silenceAlert({ id, organisation, reasons, besides = [] }: Silence, at: Date): AttentionRaised {
  return messageOf(AttentionRaised, {
    code: 'AL-34',
    severity: ALERTS['AL-34'].severity,
    dedupeKey: `AL-34:${id}`,
    caseRef: null,
    country: null,
    dueAt: null,
    audience: [{ role: 'operator' }, ...ANSWERS_FOR_ACCOUNTS.map((role) => ({ role, organisation })), ...besides],
    reasons,
    at: at.toISOString(),
  });
}
