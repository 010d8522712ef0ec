import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { vettingBlockers } from '../../matching/partner-eligibility.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { clearDestinations, unservedCases } from './destination.queries.js';
import { casesHeldBy, casesWithIneligiblePartner } from './offer.queries.js';
import { isAnswerable } from './plan-request.js';
import { SupportCaseService } from './support-case.service.js';
import { attentionCleared, noPartnerKey } from './support-messages.js';
import { RESCAN_DELAY_MS, Sweep } from './sweep.js';

const PORTION = 100;

/**
 * Applies directory changes and expiries to cases. It works in batches, because one partner may hold thousands of cases and missed-arrival
 * alerts must run in between. A starting process treats everything as changed.
 */
@Injectable()
export class DirectoryChangeService {
  /** Identifies the last complete scan for ineligible partners: directory version, scan number, day, and the cases that were skipped. */
  private lastScan = '';
  private newest = { version: '', rescanAt: 0 };
  private readonly asking: Sweep;
  private readonly checking: Sweep;

  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly directory: PartnerDirectory,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {
    this.asking = new Sweep(() => directory.takeChanged(), clock);
    this.checking = new Sweep(() => directory.takeChangedPartners(), clock);
  }

  /**
   * Ends the confirmations and offers of partners that are no longer eligible, or have moved near a place of risk. Returns the number of
   * cases.
   */
  async endIneligible(portions: Portions): Promise<number> {
    const { now, found } = await this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      await this.directory.refresh(tx, []);
      const version = this.directory.currentVersion;
      if (version !== this.newest.version) this.newest = { version, rescanAt: at.getTime() + RESCAN_DELAY_MS };
      const scan = at.getTime() < this.newest.rescanAt ? 'first' : 'second';
      const current = `${version} ${scan} ${dayOf(at)} ${portions.except.join()}`;
      return { now: current, found: current === this.lastScan ? 0 : await this.endSome(tx, dayOf(at), portions) };
    });
    if (!portions.mayBeMore) this.lastScan = now;
    return found;
  }

  private async endSome(tx: Tx, today: string, portions: Portions): Promise<number> {
    const partners = this.directory.all().filter((partner) => vettingBlockers(partner, today).length > 0);
    const ids = [...new Set(partners.map((partner) => partner.partnerId))];
    const found = await portions.take(PORTION, (portion) => casesWithIneligiblePartner(tx, ids, portion));
    const refs = [...new Set(found.map((row) => row.caseRef))];
    const cases = [...(await this.cases.lock(tx, refs)).values()];
    const at = this.clock.now();
    const affectedOffers = cases.flatMap((each) => each.offers.filter((offer) => ids.includes(offer.partnerId)));
    await this.cases.settle(
      tx,
      affectedOffers.filter((offer) => isAnswerable(offer)).map(({ offerId }) => ({ offerId, state: 'released' })),
      at,
    );
    await this.outbox.add(tx, this.cases.cleared(affectedOffers, at));
    const live = cases.flatMap((each) => each.confirmations.filter((confirmation) => ids.includes(confirmation.partnerId)));
    const ended = new Set(live.map((confirmation) => confirmation.confirmationId));
    await this.cases.replan(tx, [...(await this.cases.read(tx, refs)).values()], at, { ended });
    return found.length;
  }

  /**
   * Ends confirmations that a partner can no longer honour after restricting whom it accepts, so that this is not discovered only at the
   * gate. Returns 1 if it handled a batch, otherwise 0.
   */
  endOutgrown(portions: Portions): Promise<number> {
    return this.checking.next(portions, (partnerIds, after) =>
      this.transactions.run(SYSTEM, (tx) => this.checkSome(tx, partnerIds, after, portions)),
    );
  }

  /** Returns the case after which there may be more. */
  private async checkSome(tx: Tx, partnerIds: readonly string[], after: string, portions: Portions): Promise<string | undefined> {
    const at = this.clock.now();
    await this.directory.refresh(tx, []);
    const refs = (await portions.take(PORTION, (portion) => casesHeldBy(tx, partnerIds, after, portion))).map((row) => row.caseRef);
    const outgrown = [...(await this.cases.read(tx, refs)).values()]
      .filter((each) => each.confirmations.some((confirmation) => !this.cases.canKeep(confirmation, each, dayOf(at))))
      .map(({ caseRef }) => caseRef);
    if (outgrown.length > 0) await this.cases.replan(tx, [...(await this.cases.lock(tx, outgrown)).values()], this.clock.now());
    return portions.mayBeMore ? refs.at(-1) : undefined;
  }

  /** Matches unserved requests again where a new partner may be available. Returns 1 if it handled a batch, otherwise 0. */
  askNewPartners(portions: Portions): Promise<number> {
    return this.asking.next(portions, (countries, after) =>
      this.transactions.run(SYSTEM, (tx) => this.askSome(tx, countries, after, portions)),
    );
  }

  /** Returns the case after which there may be more. */
  private async askSome(tx: Tx, countries: readonly string[], after: string, portions: Portions): Promise<string | undefined> {
    const at = this.clock.now();
    await this.directory.refresh(tx, []);
    const refs = (await portions.take(PORTION, (portion) => unservedCases(tx, countries, dayOf(at), after, portion))).map(
      (row) => row.caseRef,
    );
    await this.cases.replan(tx, [...(await this.cases.lock(tx, refs)).values()], this.clock.now());
    if (portions.mayBeMore) return refs.at(-1);
    await this.clearServed(tx);
    return undefined;
  }

  private async clearServed(tx: Tx): Promise<void> {
    const cleared = await clearDestinations(tx, dayOf(this.clock.now()));
    const at = this.clock.now();
    await this.outbox.add(
      tx,
      cleared.map(({ authority, country }) => attentionCleared(noPartnerKey(authority, country), at)),
    );
  }
}
