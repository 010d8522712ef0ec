import { ALERTS, AttentionCleared, AttentionRaised, EvidenceLetterUndelivered, messageOf } from '@safeguard/contracts';
import { isEvidenceLetter } from '../channel/outgoing.js';
import type { Outgoing } from '../channel/outgoing.js';
import type { SendFailure } from '../channel/send-failure.js';

const CODE = 'AL-28' as const;
const keyOf = ({ deliveryId }: Outgoing): string => `${CODE}:letter:${deliveryId}`;

/** Alerts the officers who believe that the letter was sent. If the letter concerns no case, it alerts operators. */
export function letterUnsent(letter: Outgoing, { waiting }: SendFailure, at: Date): AttentionRaised {
  return messageOf<AttentionRaised>(AttentionRaised, {
    code: CODE,
    severity: ALERTS[CODE].severity,
    dedupeKey: keyOf(letter),
    reasons: [isEvidenceLetter(letter.content) ? 'evidence-letter' : 'partner-letter'],
    caseRef: waiting?.caseRef ?? null,
    authority: waiting?.authority ?? null,
    country: null,
    dueAt: null,
    audience: [waiting === undefined ? { role: 'operator' } : { role: 'officer', organisation: waiting.authority }],
    at: at.toISOString(),
  });
}

export const letterSent = (letter: Outgoing, at: Date): AttentionCleared =>
  messageOf(AttentionCleared, { dedupeKey: keyOf(letter), at: at.toISOString() });

/** Builds the message that tells intake whether an evidence request's letter was delivered, so that intake can show it. */
export const evidenceLetterOutcome = ({ deliveryId: letterId, content }: Outgoing, undelivered: boolean): EvidenceLetterUndelivered[] =>
  isEvidenceLetter(content) ? [messageOf(EvidenceLetterUndelivered, { letterId, undelivered })] : [];
