import { Injectable } from '@nestjs/common';
import { DAY_MS, LEFT_OF_CASE } from '@safeguard/contracts';
import type { LeftOfCase, ReturnErased } from '@safeguard/contracts';
import { recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { DeadLetterAlerts } from './dead-letter-alerts.service.js';
import { dueCases, forgetCases, isLess, markReduced, noteErased } from './erased-cases.queries.js';

const BATCH = 200;
/** What was being written of a case when it was erased has committed by then, and is reduced with the rest. */
const SETTLED_AFTER_MS = 60_000;
/** Nothing still arrives of a case that ended a year ago. */
const REMEMBERED_MS = 365 * DAY_MS;

/** Takes from the named cases whatever is more than `left`; done twice it does no more than once. */
export type ReduceCases = (tx: Tx, caseRefs: readonly string[], left: LeftOfCase) => Promise<void>;

/**
 * Cases whose person was erased, for a service that holds something of them. The message only leaves a row: it keeps out what still arrives
 * of the case, and is worked off in batches, also after a stop.
 */
@Injectable()
export class ErasedCases {
  constructor(
    private readonly transactions: Transactions,
    private readonly deadLetters: DeadLetterAlerts,
    private readonly clock: Clock,
  ) {}

  /** Told twice, or out of order, the least that was to be left counts. */
  async note(tx: Tx, messages: readonly ReturnErased[]): Promise<void> {
    const least = new Map<string, LeftOfCase>();
    for (const { caseRef, left } of messages) {
      const known = least.get(caseRef.toLowerCase());
      if (known === undefined || isLess(left, known)) least.set(caseRef.toLowerCase(), left);
    }
    await noteErased(tx, [...least], this.clock.now());
  }

  /** Reduces a batch of what is due, each with its audit entry in the same commit. Returns how many. */
  reduceDue(portions: Portions, reduce: ReduceCases): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await portions.take(BATCH, (portion) => dueCases(tx, new Date(at.getTime() - SETTLED_AFTER_MS), portion));
      for (const left of LEFT_OF_CASE) {
        const caseRefs = due.filter((one) => one.left === left).map(({ caseRef }) => caseRef);
        if (caseRefs.length > 0) await reduce(tx, caseRefs, left);
      }
      const reduced = due.map(({ caseRef }) => caseRef);
      await this.deadLetters.forget(tx, reduced);
      await markReduced(tx, reduced, at);
      const entries = due.map(({ caseRef, left }) => ({ action: 'case.reduce', caller: SYSTEM, subject: caseRef, detail: { left } }));
      await recordAudit(tx, entries, at);
      await forgetCases(tx, new Date(at.getTime() - REMEMBERED_MS), BATCH);
      return due.length;
    });
  }
}
