import { Injectable } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, NotYours } from '@safeguard/platform';
import type { SupportCase } from '../support-request/support-case.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { barredFrom, caseOfRequest, namesOf, setBarred } from './matching.queries.js';

/**
 * A partner that the person names as linked to her traffickers, or as her creditor, employer or landlord, is out of her case (domain reference
 * 8.4). To the partner it looks like any promise that lapses: to tell it why would tell it what she said.
 */
@Injectable()
export class BarredPartnerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly clock: Clock,
  ) {}

  /** What it promised ends, it is asked no more, and others are asked at once; also abroad, where it must let go before another leads. */
  bar(caller: Caller, requestId: string, partnerId: string): Promise<{ barred: readonly string[] }> {
    return this.change(caller, 'support-request.bar', requestId, partnerId, (barred) => [...new Set([...barred, partnerId])]);
  }

  /** It may be asked again; nothing that it had promised comes back. */
  admit(caller: Caller, requestId: string, partnerId: string): Promise<{ barred: readonly string[] }> {
    return this.change(caller, 'support-request.admit', requestId, partnerId, (barred) => barred.filter((each) => each !== partnerId));
  }

  /** Whoever is kept from her mother's case, or from an earlier one of her own, is kept from this one from now on. */
  async takeOver(caseRef: string, related: readonly string[]): Promise<void> {
    if (related.length === 0) return;
    await this.transactions.run(SYSTEM, async (tx) => {
      const elsewhere = await barredFrom(tx, related);
      const each = elsewhere.length === 0 ? undefined : (await this.cases.lock(tx, [caseRef])).get(caseRef);
      if (each === undefined) return;
      const news = elsewhere.filter((partnerId) => !each.barred.includes(partnerId));
      if (news.length > 0) await this.keep(tx, each, [...each.barred, ...news], SYSTEM, 'support-request.bar', news);
    });
  }

  private change(caller: Caller, action: string, requestId: string, partnerId: string, next: (barred: readonly string[]) => string[]) {
    return this.transactions.answer(caller, async (tx) => {
      const caseRef = await caseOfRequest(tx, requestId);
      const each = caseRef === undefined ? undefined : (await this.cases.lock(tx, [caseRef])).get(caseRef);
      if (each?.authority !== caller.organisation) throw new NotYours('There is no such request that you may see.');
      if ((await namesOf(tx, [partnerId])).size === 0)
        throw new FieldProblems([{ pointer: '#/partnerId', rule: 'partner', detail: 'must be a partner of the directory' }]);
      const barred = next(each.barred);
      await this.keep(tx, each, barred, caller, action, [partnerId]);
      return { barred };
    });
  }

  private async keep(tx: Tx, each: SupportCase, barred: string[], caller: AccessContext, action: string, about: readonly string[]) {
    const at = this.clock.now();
    const { caseRef: subject, requestId: supportRequestId } = each;
    await asSystem(tx, () => setBarred(tx, subject, barred));
    await this.cases.replan(tx, [{ ...each, barred }], at);
    await recordAudit(
      tx,
      about.map((partnerId) => ({ action, caller, subject, detail: { supportRequestId, partnerId } })),
      at,
    );
  }
}
