import { Injectable } from '@nestjs/common';
import { FAMILY_TRACING } from '@safeguard/contracts';
import type { Facts } from '@safeguard/contracts';
import { afterCommit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { ADDED } from '../../catalogue/required-services.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { SupportOutbox } from './support-outbox.service.js';
import type { ConfirmationRow, SupportCase } from './support-case.js';
import { readCases } from './support-case.queries.js';
import { answersIn, attentionRaised, supportConfirmed, tracingKey } from './support-messages.js';
import { takeTracingOut, whoPromisedToTrace } from './tracing-end.queries.js';

const asksForTracing = ({ services }: SupportNeed): boolean => services.some(({ code }) => code === FAMILY_TRACING);
const traces = ({ services }: ConfirmationRow): boolean => services.includes(FAMILY_TRACING);
const hasTracing = ({ need, confirmations }: SupportCase): boolean => asksForTracing(need) || confirmations.some(traces);

/** The rule alone asked for it, and the child's family is found and wants it: the partner is not to keep away from those who receive it. */
const hasSucceeded = ({ services }: SupportNeed, { isChild, familyTraced, familySupport }: Facts): boolean =>
  isChild === 'yes' &&
  familyTraced === 'yes' &&
  familySupport === 'supportive' &&
  !services.some(({ code, reasons }) => code === FAMILY_TRACING && reasons.includes(ADDED));

/** Any other service that is no longer needed does no harm by staying promised. This one may lead to who sold her. */
@Injectable()
export class TracingEndService {
  constructor(
    private readonly directory: PartnerDirectory,
    private readonly outbox: SupportOutbox,
  ) {}

  /** The case as its new need finds it: the rest of a promise stands, and one of tracing alone is `needless`, for the caller to end. */
  async follow(
    tx: Tx,
    before: SupportCase,
    { need, facts }: { need: SupportNeed; facts: Facts },
    at: Date,
  ): Promise<{ rest: SupportCase; needless: ConfirmationRow[] }> {
    // A search that she still wants is for the partners of the new country; the promises for the old one end with their place.
    if (asksForTracing(need) && before.need.country !== null && need.country !== before.need.country) await this.tellToStop(tx, before, at);
    if (asksForTracing(need) || !hasTracing(before)) return { rest: before, needless: [] };
    if (!hasSucceeded(before.need, facts)) await this.tellToStop(tx, before, at);
    const { narrowed, freed } = await takeTracingOut(tx, before.caseRef);
    afterCommit(tx, () => {
      this.directory.moved(freed.map((each) => ({ ...each, units: -each.units })));
    });
    await this.outbox.add(tx, narrowed.filter(({ isTold }) => isTold).map(supportConfirmed));
    const after = (await readCases(tx, [before.caseRef], true)).get(before.caseRef);
    if (after === undefined) throw new Error('a locked case vanished from its own transaction');
    const { confirmations } = after;
    return { rest: { ...after, confirmations: confirmations.filter((each) => !traces(each)) }, needless: confirmations.filter(traces) };
  }

  /** Without why, and without the country, since some may be former partners; the officer sees that it is done. */
  async tellToStop(tx: Tx, of: SupportCase, at: Date): Promise<void> {
    if (!hasTracing(of)) return;
    const { caseRef, authority } = of;
    const stop = { code: 'AL-15', severity: 'high', caseRef, authority, country: null, reasons: ['tracing-over'] } as const;
    const alerts = (await whoPromisedToTrace(tx, caseRef)).map(({ partnerId, organisation, isOut, isUnchecked }) => {
      const partner = isUnchecked ? [{ role: 'partner-liaison' }] : answersIn(of, organisation);
      const audience = [{ role: 'officer', organisation: authority }, ...(isOut ? [] : partner)];
      return attentionRaised({ ...stop, dedupeKey: tracingKey({ caseRef, partnerId }), audience }, at);
    });
    await this.outbox.add(tx, alerts);
  }
}
