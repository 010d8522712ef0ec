import { Injectable } from '@nestjs/common';
import { DAY_MS, LEFT_OF_CASE } from '@safeguard/contracts';
import type { LeftOfCase, ReturnErased } from '@safeguard/contracts';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { DeadLetterAlerts } from './dead-letter-alerts.service.js';
import { dueCases, deleteOldErasureRecords, leavesLess, markReduced, noteErased } from './erased-cases.queries.js';

const BATCH = 200;
/**
 * The wait before an erased case is reduced. By then, writes that were in progress during the erasure have committed, so their data is
 * deleted too.
 */
const SETTLED_AFTER_MS = 60_000;
/** How long an erased case is remembered. No more messages arrive about a case that ended a year ago. */
const REMEMBERED_MS = 365 * DAY_MS;

/** Deletes the data of these cases, except what `left` says must remain. Must be idempotent. */
export type ReduceCases = (tx: Tx, caseRefs: readonly string[], left: LeftOfCase) => Promise<void>;

/**
 * Tracks the cases whose person was erased, for a service that holds case data. The message only writes a row, which blocks later messages
 * about the case. The rows are processed in batches, even after a restart.
 */
@Injectable()
export class ErasedCases {
  constructor(
    private readonly transactions: Transactions,
    private readonly deadLetters: DeadLetterAlerts,
    private readonly clock: Clock,
  ) {}

  /** Records erasures. If a case's erasure messages are repeated or out of order, the erasure that retains the least data applies. */
  async note(tx: Tx, messages: readonly ReturnErased[]): Promise<void> {
    const least = new Map<string, LeftOfCase>();
    for (const { caseRef, left } of messages) {
      const known = least.get(caseRef.toLowerCase());
      if (known === undefined || leavesLess(left, known)) least.set(caseRef.toLowerCase(), left);
    }
    await noteErased(tx, [...least], this.clock.now());
  }

  /** Deletes the erased data of a batch of due cases, and commits an audit entry with each. Returns the number of cases. */
  reduceDue(portions: Portions, reduce: ReduceCases): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await portions.take(BATCH, (portion) => dueCases(tx, new Date(at.getTime() - SETTLED_AFTER_MS), portion));
      for (const left of LEFT_OF_CASE) {
        const caseRefs = due.filter((one) => one.left === left).map(({ caseRef }) => caseRef);
        if (caseRefs.length > 0) await reduce(tx, caseRefs, left);
      }
      const reduced = due.map(({ caseRef }) => caseRef);
      await this.deadLetters.deleteForCases(tx, reduced);
      await markReduced(tx, reduced, at);
      const entries = due.map(({ caseRef, left }) => ({ action: 'case.reduce', caller: SYSTEM, subject: caseRef, detail: { left } }));
      await recordAudit(tx, entries, at);
      await deleteOldErasureRecords(tx, new Date(at.getTime() - REMEMBERED_MS), BATCH);
      return due.length;
    });
  }
}
