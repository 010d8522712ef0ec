import { Injectable } from '@nestjs/common';
import { BarsChanged, messageOf, PartnerBarred } from '@safeguard/contracts';
import type { FactsOnRecord, ReturnRelated } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, invalidField, NotFoundOrDenied } from '@safeguard/platform';
import type { SupportCase } from '../support-request/support-case.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import {
  addBars,
  barredFrom,
  barsOf,
  missingBars,
  caseOfRequest,
  clearAdmission,
  lockOrReserve,
  namesOf,
  setBarred,
} from './matching.queries.js';
import type { NewBar } from './matching.queries.js';

type WithRelated = Pick<FactsOnRecord, 'caseRef' | 'related'> & Pick<ReturnRelated, 'partnerId'>;

/**
 * Bars a partner from a case if the person links the partner to the traffickers, or names it as creditor, employer or landlord
 * (docs/concepts/support.md). The partner only sees the request disappear, because a reason would reveal what the person said.
 */
@Injectable()
export class BarredPartnerService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Bars a partner from the case: ends its confirmations and offers, and asks other partners at once. After the departure, the barred
   * partner loses access even before another becomes the lead.
   */
  bar(caller: Caller, requestId: string, partnerId: string): Promise<{ barred: readonly string[] }> {
    return this.change(caller, 'support-request.bar', requestId, partnerId, (barred) => [...new Set([...barred, partnerId])]);
  }

  /** Ends a bar. The partner may be asked again, but its earlier confirmations are not restored. */
  admit(caller: Caller, requestId: string, partnerId: string): Promise<{ barred: readonly string[] }> {
    return this.change(caller, 'support-request.admit', requestId, partnerId, (barred) => barred.filter((each) => each !== partnerId));
  }

  /** Extends a new bar to linked cases. Unlike `propagateBars`, it also reaches cases in which an earlier bar was ended. */
  async extend(tx: Tx, messages: readonly ReturnRelated[]): Promise<void> {
    await this.cases.lock(tx, [...new Set(messages.flatMap(({ caseRef, related }) => [caseRef, ...related]))]);
    for (const { caseRef, partnerId, related } of messages)
      if (partnerId !== undefined) await clearAdmission(tx, { caseRef, partnerId }, related);
    await this.propagateBars(tx, messages);
  }

  /**
   * Extends a bar in one linked case to all linked cases, across authorities, including departed cases and cases whose facts have not
   * arrived. Returns whether any case got a new bar. `first` runs after the bars are stored and before replacement partners are asked.
   */
  async propagateBars(tx: Tx, cases: readonly WithRelated[], first?: () => Promise<void>): Promise<boolean> {
    const bars = await this.copyBars(tx, cases);
    await first?.();
    if (bars.length === 0) return false;
    const changed = await this.cases.read(tx, [...new Set(bars.map(({ caseRef }) => caseRef))]);
    await this.applyBars(tx, changed, bars, SYSTEM, 'support-request.bar');
    return true;
  }

  private async copyBars(tx: Tx, cases: readonly WithRelated[]): Promise<NewBar[]> {
    const groups = cases.flatMap(({ caseRef, partnerId, related = [] }) =>
      related.length === 0 ? [] : [[{ caseRef, partnerId }, ...related.map((other) => ({ caseRef: other }))]],
    );
    const lacking = groups.length === 0 ? [] : await missingBars(tx, groups);
    if (lacking.length === 0) return [];
    const locked = new Set(lacking.map(({ caseRef }) => caseRef));
    await lockOrReserve(tx, [...locked]);
    // Reads again under the lock, because a senior officer may have ended a bar meanwhile.
    const bars = (await missingBars(tx, groups)).filter(({ caseRef }) => locked.has(caseRef));
    await addBars(tx, bars, this.clock.now());
    return bars;
  }

  private change(caller: Caller, action: string, requestId: string, partnerId: string, next: (barred: readonly string[]) => string[]) {
    return this.transactions.answer(caller, async (tx) => {
      const caseRef = await caseOfRequest(tx, requestId);
      const each = caseRef === undefined ? undefined : (await this.cases.lock(tx, [caseRef])).get(caseRef);
      if (each?.authority !== caller.organisation)
        throw new NotFoundOrDenied('The support request was not found, or you do not have access to it.');
      if ((await namesOf(tx, [partnerId])).size === 0) throw invalidField('#/partnerId', 'partner', 'must be a partner of the directory');
      const barred = next(await barsOf(tx, each.caseRef));
      const about = { caseRef: each.caseRef, partnerId };
      await asSystem(tx, () => setBarred(tx, each.caseRef, barred, this.clock.now()));
      await this.applyBars(tx, await this.cases.read(tx, [each.caseRef]), [about], caller, action);
      if (barred.includes(partnerId)) await this.outbox.add(tx, [messageOf(PartnerBarred, about)]);
      return { barred };
    });
  }

  /** `changed` holds only the cases that have a support request. */
  private async applyBars(
    tx: Tx,
    changed: ReadonlyMap<string, SupportCase>,
    about: readonly NewBar[],
    caller: AccessContext,
    action: string,
  ): Promise<void> {
    const at = this.clock.now();
    const caseRefs = about.map(({ caseRef }) => caseRef);
    const bars = await asSystem(tx, () => barredFrom(tx, caseRefs));
    const change = { admitted: action === 'support-request.admit', at: at.toISOString() };
    const partnersIn = (caseRef: string): string[] => about.flatMap((bar) => (bar.caseRef === caseRef ? [bar.partnerId] : []));
    await this.outbox.add(
      tx,
      bars.map((each) => messageOf(BarsChanged, { ...each, ...change, partnerIds: partnersIn(each.caseRef) })),
    );
    if (changed.size > 0) await this.cases.replan(tx, [...changed.values()], at);
    const entries = about.map(({ caseRef, partnerId }) => {
      const detail = { supportRequestId: changed.get(caseRef)?.requestId ?? null, partnerId };
      return { action, caller, subject: caseRef, detail };
    });
    await recordAudit(tx, entries, at);
  }
}
