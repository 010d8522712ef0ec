import type { DeclineReason } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import type { ToldDto } from '../arrival/arrival.dto.js';
import type { SupportCase } from '../support-request/support-case.js';
import { insertPartnerStatement } from './confirmation.queries.js';

interface Answered {
  readonly reason?: DeclineReason;
  readonly answer?: string;
  readonly confirmationId?: string;
  readonly confirmations?: readonly string[];
  readonly told?: ToldDto | undefined;
  readonly arrivesAt?: string;
  readonly services?: readonly string[];
}

/**
 * Audits a partner's reply. The audit log survives erasure, so the speaker, arrival time and services go into an erasable row that the
 * entry refers to.
 */
export async function recordAnswer(tx: Tx, caller: Caller, action: string, each: SupportCase, answered: Answered, at: Date): Promise<void> {
  const { told, arrivesAt, services, reason, answer, confirmationId, confirmations } = answered;
  const statementId = (told ?? arrivesAt ?? services) === undefined ? undefined : newId();
  if (statementId !== undefined) await asSystem(tx, () => insertPartnerStatement(tx, statementId, each.caseRef, action, answered));
  const detail = {
    supportRequestId: each.requestId,
    reason,
    answer,
    confirmationId,
    confirmations,
    channel: told?.channel,
    wordId: statementId,
  };
  await recordAudit(tx, { action, caller, subject: each.caseRef, detail }, at);
}
