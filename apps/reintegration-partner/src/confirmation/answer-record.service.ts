import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import type { ToldDto } from '../arrival/arrival.dto.js';
import type { SupportCase } from '../support-request/support-case.js';

interface Answered extends Readonly<Record<string, unknown>> {
  readonly told?: ToldDto | undefined;
  readonly arrivesAt?: string;
  readonly services?: readonly string[];
}

/** The audit log outlasts an erasure: who spoke, the hour and what she needs go into a row that does not, and the entry names that. */
export async function recordAnswer(tx: Tx, caller: Caller, action: string, each: SupportCase, answered: Answered, at: Date): Promise<void> {
  const { told, arrivesAt, services, ...lasting } = answered;
  const wordId = (told ?? arrivesAt ?? services) === undefined ? undefined : newId();
  if (wordId !== undefined) {
    const word = [wordId, each.caseRef, action, JSON.stringify(answered)];
    await asSystem(tx, () => tx.query('INSERT INTO partner_word (partner_word_id, case_ref, action, said) VALUES ($1, $2, $3, $4)', word));
  }
  const detail = { supportRequestId: each.requestId, ...lasting, channel: told?.channel, wordId };
  await recordAudit(tx, { action, caller, subject: each.caseRef, detail }, at);
}
