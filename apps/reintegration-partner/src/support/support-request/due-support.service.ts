import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { SupportOutbox } from './support-outbox.service.js';
import { awaitReaffirmation, dueConfirmationCases, dueConfirmations, endDue } from './confirmation-ending.queries.js';
import type { DueConfirmation } from './confirmation-ending.queries.js';
import { dueOfferCases, takeDueOffers } from './offer.queries.js';
import { restConfirmations } from './pause.queries.js';
import { SupportCaseService } from './support-case.service.js';
import type { SupportCase } from './support-case.js';
import { answersIn, attentionCleared, attentionRaised, reaffirmKey, silenceKeys } from './support-messages.js';

const DUE_BATCH = 100;

/** What time does to support: silence is passed on (T-04), and confirmations lapse. */
@Injectable()
export class DueSupportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: SupportOutbox,
    private readonly clock: Clock,
  ) {}

  /** Reminds partners, and asks others once T-04 has passed; returns how many cases were due. */
  async passOnSilence(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const due = (await portions.take(DUE_BATCH, (portion) => dueOfferCases(tx, this.clock.now(), portion))).map((row) => row.caseRef);
      if (due.length === 0) return 0;
      const before = await this.cases.lock(tx, due);
      const at = this.clock.now();
      const taken = await takeDueOffers(tx, due, at);
      await this.outbox.add(
        tx,
        taken.flatMap((offer) => silence(offer, before.get(offer.caseRef), at)),
      );
      const reminded = taken.filter((offer) => !offer.silent).map((offer) => offer.offerId);
      await this.cases.write(tx, reminded, 'reminder', at);
      const silent = [...new Set(taken.filter((offer) => offer.silent).map((offer) => offer.caseRef))];
      if (silent.length > 0) await this.cases.replan(tx, [...(await this.cases.read(tx, silent)).values()], at);
      return due.length;
    });
  }

  /** Confirmations past their validity, or not re-affirmed in time, end by themselves (docs/concepts/support.md). */
  async lapse(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const refs = (await portions.take(DUE_BATCH, (portion) => dueConfirmationCases(tx, this.clock.now(), portion))).map(
        (row) => row.caseRef,
      );
      if (refs.length === 0) return 0;
      const cases = await this.cases.lock(tx, refs);
      const at = this.clock.now();
      const due = await this.restPaused(tx, await dueConfirmations(tx, refs, at), cases, at);
      // A promise that does not count yet is used by nobody, and would keep every other partner from being asked.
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

  /** In a paused case only confirmations whose days have passed are due. Returns what remains due. */
  private async restPaused(
    tx: Tx,
    due: readonly DueConfirmation[],
    cases: ReadonlyMap<string, SupportCase>,
    at: Date,
  ): Promise<DueConfirmation[]> {
    const valid = [...cases.values()]
      .flatMap(({ paused, confirmations }) => (paused ? confirmations : []))
      .filter(({ validUntil }) => new Date(validUntil) > at)
      .map(({ confirmationId }) => confirmationId);
    await restConfirmations(
      tx,
      due.map(({ confirmationId }) => confirmationId).filter((id) => valid.includes(id)),
    );
    return due.filter(({ confirmationId }) => !valid.includes(confirmationId));
  }

  /** Whoever confirmed far ahead is asked in time whether it still stands. */
  private async remind(tx: Tx, early: readonly DueConfirmation[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    if (early.length === 0) return;
    await awaitReaffirmation(
      tx,
      early.map((each) => each.confirmationId),
    );
    const theirs = early.flatMap(({ caseRef, organisation }) =>
      (cases.get(caseRef)?.offers ?? []).filter((offer) => offer.organisation === organisation).map((offer) => offer.offerId),
    );
    await this.cases.write(tx, theirs, 'kept', at);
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
            audience: answersIn(cases.get(caseRef) ?? { offers: [] }, organisation),
            reasons: ['reaffirmation', 'reminder'],
          },
          at,
        ),
      ),
    );
  }
}

/** The partner is reminded of its list; the authority learns which case waits. A partner learns no case reference at an offer. */
function silence(offer: { offerId: string; organisation: string; silent: boolean }, of: SupportCase | undefined, at: Date): object[] {
  if (of === undefined) return [];
  const keys = silenceKeys(offer.offerId);
  const toPartner = { code: 'AL-09' as const, caseRef: null, authority: of.authority, country: of.need.country };
  const partner = answersIn(of, offer.organisation);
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
