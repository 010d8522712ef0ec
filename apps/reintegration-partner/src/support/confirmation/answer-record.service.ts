import type { DeclineReason } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import type { ToldDto } from '../arrival/arrival.dto.js';
import type { SupportCase } from '../support-request/support-case.js';
import { insertWord } from './confirmation.queries.js';

interface Answered {
  readonly reason?: DeclineReason;
  readonly answer?: string;
  readonly confirmationId?: string;
  readonly confirmations?: readonly string[];
  readonly told?: ToldDto | undefined;
  readonly arrivesAt?: string;
  readonly services?: readonly string[];
}

/** The audit log outlasts an erasure: who spoke, the hour and what she needs go into a row that does not, and the entry names that. */
export async function recordAnswer(tx: Tx, caller: Caller, action: string, each: SupportCase, answered: Answered, at: Date): Promise<void> {
  const { told, arrivesAt, services, reason, answer, confirmationId, confirmations } = answered;
  const wordId = (told ?? arrivesAt ?? services) === undefined ? undefined : newId();
  if (wordId !== undefined) await asSystem(tx, () => insertWord(tx, wordId, each.caseRef, action, answered));
  const detail = { supportRequestId: each.requestId, reason, answer, confirmationId, confirmations, channel: told?.channel, wordId };
  await recordAudit(tx, { action, caller, subject: each.caseRef, detail }, at);
}
