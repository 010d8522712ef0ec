import { Injectable } from '@nestjs/common';
import { authorityConditionsAmong } from '@safeguard/contracts';
import type { SupportStandingQuestion } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { isAnyNew } from '../arrival-time/arrival-time.js';
import type { SupportCase } from '../support-request/support-case.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { supportConfirmed } from '../support-request/support-messages.js';
import { conditionalConfirmations, raiseVersions } from './authority-conditions.queries.js';

/**
 * Makes sure that intake knows the conditions that the authority must meet. Its pre-departure check (G-11) covers only those that it has
 * received.
 */
@Injectable()
export class AuthorityConditionsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: Outbox,
  ) {}

  /**
   * Returns whether a confirmation has a condition that intake's freshness check does not list. If so, the confirmation is published again
   * for the next attempt.
   */
  async republishUnknown({ heardConditions }: SupportStandingQuestion): Promise<boolean> {
    if (heardConditions.length === 0) return false;
    const knownByCase = new Map(heardConditions.map(({ caseRef, conditions }) => [caseRef.toLowerCase(), conditions]));
    return this.transactions.run(SYSTEM, async (tx) => {
      const unknownToIntake = (await conditionalConfirmations(tx, [...knownByCase.keys()]))
        .filter(({ caseRef, conditions }) => isAnyNew(authorityConditionsAmong(conditions), knownByCase.get(caseRef)))
        .map(({ caseRef }) => caseRef);
      if (unknownToIntake.length === 0) return false;
      await this.publish(tx, [...(await this.cases.lock(tx, [...new Set(unknownToIntake)])).values()]);
      return true;
    });
  }

  /** The cases must be locked. */
  async publish(tx: Tx, cases: readonly SupportCase[]): Promise<void> {
    const messages = cases.flatMap(({ caseRef, confirmations }) =>
      confirmations
        .filter(({ state, conditions }) => state === 'standing' && authorityConditionsAmong(conditions).length > 0)
        .map((each) => supportConfirmed({ ...each, version: each.version + 1, caseRef, validUntil: new Date(each.validUntil) })),
    );
    const confirmationIds = messages.map(({ confirmationId }) => confirmationId);
    await raiseVersions(tx, confirmationIds);
    await this.outbox.add(tx, messages);
  }
}
