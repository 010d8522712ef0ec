import { Injectable } from '@nestjs/common';
import { messageOf, PartnerBarred } from '@safeguard/contracts';
import type { ReturnRelated } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, NotYours } from '@safeguard/platform';
import type { SupportCase } from '../support-request/support-case.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { barsToPassOn, caseOfRequest, forgetAdmission, namesOf, setBarred } from './matching.queries.js';
import type { NewBar } from './matching.queries.js';

/** A case with those who are barred now, and the partners of whom that is new. */
interface Change {
  readonly changed: SupportCase;
  readonly about: readonly string[];
}

/**
 * A partner that the person names as linked to her traffickers, or as her creditor, employer or landlord, is out of her case (domain reference
 * 8.4). The partner only finds the request gone: to tell it why would tell it what she said.
 */
@Injectable()
export class BarredPartnerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: Outbox,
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

  /**
   * A new bar reaches the related cases of its authority, also those that have left and those where an earlier one was ended; another
   * authority's take it over at their next signature. Without a new one, the bars that stand are passed on.
   */
  async extend(tx: Tx, messages: readonly ReturnRelated[]): Promise<void> {
    const cases = await this.cases.lock(tx, [...new Set(messages.flatMap(({ caseRef, related }) => [caseRef, ...related]))]);
    const news: NewBar[] = [];
    for (const { caseRef, partnerId, related } of messages) {
      const source = cases.get(caseRef);
      if (partnerId === undefined) news.push(...(await barsToPassOn(tx, [caseRef, ...related])));
      else if (source?.barred.includes(partnerId) === true) {
        await forgetAdmission(tx, related, partnerId);
        news.push(...related.filter((ref) => cases.get(ref)?.authority === source.authority).map((ref) => ({ caseRef: ref, partnerId })));
      }
    }
    await this.barToo(tx, cases, news);
  }

  /**
   * Before a signature or departure, for cases that became related after the bar or are with another authority. Answers whether any of
   * them had not had it.
   */
  async passOn(caseRef: string, related: readonly string[]): Promise<boolean> {
    if (related.length === 0) return false;
    return this.transactions.run(SYSTEM, async (tx) => {
      const lacking = await barsToPassOn(tx, [caseRef, ...related]);
      if (lacking.length === 0) return false;
      const locked = await this.cases.lock(tx, [...new Set(lacking.map((bar) => bar.caseRef))]);
      // Read anew: a senior officer may have admitted one meanwhile.
      await this.barToo(tx, locked, await barsToPassOn(tx, [caseRef, ...related]));
      return locked.size > 0;
    });
  }

  private async barToo(tx: Tx, locked: ReadonlyMap<string, SupportCase>, news: readonly NewBar[]): Promise<void> {
    const changes = [...locked.values()].flatMap((each) => {
      const lacking = news.filter(({ caseRef, partnerId }) => caseRef === each.caseRef && !each.barred.includes(partnerId));
      const about = [...new Set(lacking.map(({ partnerId }) => partnerId))];
      return about.length === 0 ? [] : [{ changed: { ...each, barred: [...each.barred, ...about] }, about }];
    });
    if (changes.length > 0) await this.keep(tx, changes, SYSTEM, 'support-request.bar');
  }

  private change(caller: Caller, action: string, requestId: string, partnerId: string, next: (barred: readonly string[]) => string[]) {
    return this.transactions.answer(caller, async (tx) => {
      const caseRef = await caseOfRequest(tx, requestId);
      const each = caseRef === undefined ? undefined : (await this.cases.lock(tx, [caseRef])).get(caseRef);
      if (each?.authority !== caller.organisation) throw new NotYours('There is no such request that you may see.');
      if ((await namesOf(tx, [partnerId])).size === 0)
        throw new FieldProblems([{ pointer: '#/partnerId', rule: 'partner', detail: 'must be a partner of the directory' }]);
      const barred = next(each.barred);
      await this.keep(tx, [{ changed: { ...each, barred }, about: [partnerId] }], caller, action);
      if (barred.includes(partnerId)) await this.outbox.add(tx, [messageOf(PartnerBarred, { caseRef: each.caseRef, partnerId })]);
      return { barred };
    });
  }

  private async keep(tx: Tx, changes: readonly Change[], caller: AccessContext, action: string): Promise<void> {
    const at = this.clock.now();
    const cases = changes.map(({ changed }) => changed);
    await asSystem(tx, () => setBarred(tx, cases));
    await this.cases.replan(tx, cases, at);
    const entries = changes.flatMap(({ changed: { caseRef, requestId }, about }) =>
      about.map((partnerId) => ({ action, caller, subject: caseRef, detail: { supportRequestId: requestId, partnerId } })),
    );
    await recordAudit(tx, entries, at);
  }
}
