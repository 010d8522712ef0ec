import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { SupportOutbox } from './support-outbox.service.js';
import { awaitReaffirmation, dueConfirmationCases, dueConfirmations, endDue } from './confirmation-ending.queries.js';
import type { DueConfirmation } from './confirmation-ending.queries.js';
import { dueOfferCases, takeDueOffers } from './offer.queries.js';
import { deferConfirmations } from './pause.queries.js';
import { SupportCaseService } from './support-case.service.js';
import type { SupportCase } from './support-case.js';
import { partnerAudienceIn, attentionCleared, attentionRaised, reaffirmKey, unansweredOfferKeys } from './support-messages.js';

const DUE_BATCH = 100;

/** Handles support deadlines: requests without a reply are offered to other partners (T-04), and confirmations lapse. */
@Injectable()
export class DueSupportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: SupportOutbox,
    private readonly clock: Clock,
  ) {}

  /** Reminds partners, and asks other partners once the reply deadline (T-04) has passed. Returns how many cases were due. */
  async handleUnansweredOffers(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const due = (await portions.take(DUE_BATCH, (portion) => dueOfferCases(tx, this.clock.now(), portion))).map((row) => row.caseRef);
      if (due.length === 0) return 0;
      const before = await this.cases.lock(tx, due);
      const at = this.clock.now();
      const taken = await takeDueOffers(tx, due, at);
      await this.outbox.add(
        tx,
        taken.flatMap((offer) => unansweredAlerts(offer, before.get(offer.caseRef), at)),
      );
      const reminded = taken.filter((offer) => !offer.silent).map((offer) => offer.offerId);
      await this.cases.sendLetters(tx, reminded, 'reminder', at);
      const silent = [...new Set(taken.filter((offer) => offer.silent).map((offer) => offer.caseRef))];
      if (silent.length > 0) await this.cases.replan(tx, [...(await this.cases.read(tx, silent)).values()], at);
      return due.length;
    });
  }

  /** Ends the confirmations that have expired or were not reaffirmed in time (docs/concepts/support.md). */
  async lapse(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const refs = (await portions.take(DUE_BATCH, (portion) => dueConfirmationCases(tx, this.clock.now(), portion))).map(
        (row) => row.caseRef,
      );
      if (refs.length === 0) return 0;
      const cases = await this.cases.lock(tx, refs);
      const at = this.clock.now();
      const due = await this.deferPaused(tx, await dueConfirmations(tx, refs, at), cases, at);
      // Treats only active confirmations as in use. A confirmation that does not count yet would otherwise prevent other partners from
      // being asked.
      const used = [...cases.values()].flatMap(({ phase, confirmations }) =>
        phase === 'departed' ? confirmations.filter(({ state }) => state === 'standing').map((each) => each.confirmationId) : [],
      );
      const inUse = due.map((each) => each.confirmationId).filter((id) => used.includes(id));
      await endDue(tx, inUse);
      const early = due.filter((each) => !inUse.includes(each.confirmationId) && each.reaffirmBy !== null && each.reaffirmBy > at);
      await this.remind(tx, early, cases, at);
      const kept = new Set([...inUse, ...early.map((each) => each.confirmationId)]);
      const ended = new Set(due.map((each) => each.confirmationId).filter((id) => !kept.has(id)));
      const lapsing = [...cases.values()].filter((each) =>
        each.confirmations.some((confirmation) => ended.has(confirmation.confirmationId)),
      );
      await this.cases.replan(tx, lapsing, at, { ended });
      return refs.length;
    });
  }

  /** Defers the confirmations of paused cases, unless their covered days have passed. Returns the confirmations that remain due. */
  private async deferPaused(
    tx: Tx,
    due: readonly DueConfirmation[],
    cases: ReadonlyMap<string, SupportCase>,
    at: Date,
  ): Promise<DueConfirmation[]> {
    const valid = [...cases.values()]
      .flatMap(({ paused, confirmations }) => (paused ? confirmations : []))
      .filter(({ validUntil }) => new Date(validUntil) > at)
      .map(({ confirmationId }) => confirmationId);
    await deferConfirmations(
      tx,
      due.map(({ confirmationId }) => confirmationId).filter((id) => valid.includes(id)),
    );
    return due.filter(({ confirmationId }) => !valid.includes(confirmationId));
  }

  /** Reminds partners that confirmed far ahead to reaffirm in time. */
  private async remind(tx: Tx, early: readonly DueConfirmation[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    if (early.length === 0) return;
    await awaitReaffirmation(
      tx,
      early.map((each) => each.confirmationId),
    );
    const offerIds = early.flatMap(({ caseRef, organisation }) =>
      (cases.get(caseRef)?.offers ?? []).filter((offer) => offer.organisation === organisation).map((offer) => offer.offerId),
    );
    await this.cases.sendLetters(tx, offerIds, 'kept', at);
    await this.outbox.add(
      tx,
      early.map(({ confirmationId, caseRef, organisation, reaffirmBy }) =>
        attentionRaised(
          {
            code: 'AL-09',
            severity: 'info',
            dedupeKey: reaffirmKey(confirmationId),
            caseRef,
            authority: cases.get(caseRef)?.authority,
            country: cases.get(caseRef)?.need.country ?? null,
            ...(reaffirmBy === null ? {} : { dueAt: reaffirmBy }),
            audience: partnerAudienceIn(cases.get(caseRef) ?? { offers: [] }, organisation),
            reasons: ['reaffirmation', 'reminder'],
          },
          at,
        ),
      ),
    );
  }
}

/** Alerts the partner without a case reference, which an offer must not reveal. The authority's alert names the case. */
function unansweredAlerts(
  offer: { offerId: string; organisation: string; silent: boolean },
  of: SupportCase | undefined,
  at: Date,
): object[] {
  if (of === undefined) return [];
  const keys = unansweredOfferKeys(offer.offerId);
  const toPartner = { code: 'AL-09' as const, caseRef: null, authority: of.authority, country: of.need.country };
  const partner = partnerAudienceIn(of, offer.organisation);
  if (!offer.silent) {
    const reasons = ['T-04', 'reminder'];
    return [attentionRaised({ ...toPartner, severity: 'info', dedupeKey: keys.reminder, audience: partner, reasons }, at)];
  }
  const officer = [{ role: 'officer', organisation: of.authority }];
  const late = { ...toPartner, severity: 'warning' as const, reasons: ['T-04'] };
  return [
    attentionCleared(keys.reminder, at),
    attentionRaised({ ...late, dedupeKey: keys.partner, audience: partner }, at),
    attentionRaised({ ...late, dedupeKey: keys.authority, caseRef: of.caseRef, audience: officer }, at),
  ];
}
