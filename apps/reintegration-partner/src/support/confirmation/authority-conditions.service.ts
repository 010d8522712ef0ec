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
import { casesWithUntoldConditions, markConditionsTold, promisesOnConditions, raiseVersions } from './authority-conditions.queries.js';

const AT_ONCE = 100;

/** Intake holds a departure for what the authority has to meet (G-11), but only for what it has heard of. */
@Injectable()
export class AuthorityConditionsService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: Outbox,
  ) {}

  /** Whether a promise has a condition that the question does not know of. It is told again, so that the next attempt finds it. */
  async tellUnheard({ caseRef: asked, heardConditions }: SupportStandingQuestion): Promise<boolean> {
    if (heardConditions?.length === 0) return false;
    // An intake of an earlier version checks none, and asks of what is approved when somebody is about to leave.
    const known = heardConditions ?? [{ caseRef: asked, conditions: [] }];
    const heard = new Map(known.map(({ caseRef, conditions }) => [caseRef.toLowerCase(), conditions]));
    return this.transactions.run(SYSTEM, async (tx) => {
      const unheard = (await promisesOnConditions(tx, [...heard.keys()]))
        .filter(({ isApproved }) => heardConditions !== undefined || isApproved)
        .filter(({ caseRef, conditions }) => isAnyNew(authorityConditionsAmong(conditions), heard.get(caseRef)))
        .map(({ caseRef }) => caseRef);
      if (unheard.length === 0) return false;
      await this.tell(tx, [...(await this.cases.lock(tx, [...new Set(unheard)])).values()]);
      return true;
    });
  }

  /** Promises that an earlier version took: the officer is to see their conditions before the gate. Returns how many cases were due. */
  tellUntold(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const caseRefs = await casesWithUntoldConditions(tx, AT_ONCE);
      if (caseRefs.length === 0) return 0;
      const waiting = [...(await this.cases.lock(tx, caseRefs)).values()].filter(({ phase }) => phase !== 'departed');
      await markConditionsTold(tx, caseRefs);
      await this.tell(tx, waiting);
      return caseRefs.length;
    });
  }

  /** Under the lock of the cases. */
  private async tell(tx: Tx, cases: readonly SupportCase[]): Promise<void> {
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
