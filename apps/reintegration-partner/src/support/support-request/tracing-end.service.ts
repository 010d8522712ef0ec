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
import { partnerAudienceIn, attentionRaised, supportConfirmed, tracingKey } from './support-messages.js';
import { removeTracing, tracingPartners } from './tracing-end.queries.js';

const asksForTracing = ({ services }: SupportNeed): boolean => services.some(({ code }) => code === FAMILY_TRACING);
const traces = ({ services }: ConfirmationRow): boolean => services.includes(FAMILY_TRACING);
const hasTracing = ({ need, confirmations }: SupportCase): boolean => asksForTracing(need) || confirmations.some(traces);

/**
 * Only the rule required tracing, and the child's family was found and is supportive. The partner must not be told to avoid the family that
 * receives the child.
 */
const hasSucceeded = ({ services }: SupportNeed, { isChild, familyTraced, familySupport }: Facts): boolean =>
  isChild === 'yes' &&
  familyTraced === 'yes' &&
  familySupport === 'supportive' &&
  !services.some(({ code, reasons }) => code === FAMILY_TRACING && reasons.includes(ADDED));

/**
 * Ends family tracing when it is no longer needed. Other services do no harm by staying confirmed, but tracing may lead to the people who
 * sold the person.
 */
@Injectable()
export class TracingEndService {
  constructor(
    private readonly directory: PartnerDirectory,
    private readonly outbox: SupportOutbox,
  ) {}

  /**
   * Returns the case with family tracing removed. Other confirmed services are kept. A confirmation that covers only tracing is returned as
   * `needless`, for the caller to end.
   */
  async follow(
    tx: Tx,
    before: SupportCase,
    { need, facts }: { need: SupportNeed; facts: Facts },
    at: Date,
  ): Promise<{ rest: SupportCase; needless: ConfirmationRow[] }> {
    // Orders the old country's partners to stop tracing. If tracing is still wanted, the new country's partners do it. The old
    // confirmations end because they are for the wrong place.
    if (asksForTracing(need) && before.need.country !== null && need.country !== before.need.country)
      await this.orderToStop(tx, before, at);
    if (asksForTracing(need) || !hasTracing(before)) return { rest: before, needless: [] };
    if (!hasSucceeded(before.need, facts)) await this.orderToStop(tx, before, at);
    const { narrowed, freed } = await removeTracing(tx, before.caseRef);
    afterCommit(tx, () => {
      this.directory.moved(freed.map((each) => ({ ...each, units: -each.units })));
    });
    await this.outbox.add(tx, narrowed.filter(({ isTold }) => isTold).map(supportConfirmed));
    const after = (await readCases(tx, [before.caseRef], true)).get(before.caseRef);
    if (after === undefined) throw new Error('a locked case vanished from its own transaction');
    const { confirmations } = after;
    return { rest: { ...after, confirmations: confirmations.filter((each) => !traces(each)) }, needless: confirmations.filter(traces) };
  }

  /**
   * Orders the partners to stop tracing. It gives no reason and no country, because some may be former partners. The officer makes sure
   * that they stop.
   */
  async orderToStop(tx: Tx, of: SupportCase, at: Date): Promise<void> {
    if (!hasTracing(of)) return;
    const { caseRef, authority } = of;
    const stop = { code: 'AL-15', severity: 'high', caseRef, authority, country: null, reasons: ['tracing-over'] } as const;
    const alerts = (await tracingPartners(tx, caseRef)).map(({ partnerId, organisation, isOut, isUnchecked }) => {
      const partner = isUnchecked ? [{ role: 'partner-liaison' }] : partnerAudienceIn(of, organisation);
      const audience = [{ role: 'officer', organisation: authority }, ...(isOut ? [] : partner)];
      return attentionRaised({ ...stop, dedupeKey: tracingKey({ caseRef, partnerId }), audience }, at);
    });
    await this.outbox.add(tx, alerts);
  }
}
