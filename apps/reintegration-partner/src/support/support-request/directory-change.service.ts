import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { partnerObstacles } from '../../matching/partner-eligibility.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { clearDestinations, unservedCases } from './destination.queries.js';
import { casesHeldBy, casesWithoutGround } from './offer.queries.js';
import { isAnswerable } from './plan-request.js';
import { SupportCaseService } from './support-case.service.js';
import { attentionCleared, nobodyKey } from './support-messages.js';
import { SECOND_LOOK_MS, Sweep } from './sweep.js';

const PORTION = 100;

/**
 * What changes of the directory, and of the day, do to cases. A portion at a time, since one partner may hold thousands of them and
 * somebody who was not met is told of in between. A process that starts takes everything for changed.
 */
@Injectable()
export class DirectoryChangeService {
  /** The version, the look at it and the day for which nobody holds anything without ground, and the cases that were set aside then. */
  private followed = '';
  private newest = { version: '', secondLookAt: 0 };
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

  /** Partners that may not work any more, or moved near a place of risk, lose what they hold and what they are asked. Returns in how many cases. */
  async endIneligible(portions: Portions): Promise<number> {
    const { now, found } = await this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      await this.directory.refresh(tx, []);
      const version = this.directory.currentVersion;
      if (version !== this.newest.version) this.newest = { version, secondLookAt: at.getTime() + SECOND_LOOK_MS };
      const look = at.getTime() < this.newest.secondLookAt ? 'first' : 'second';
      const current = `${version} ${look} ${dayOf(at)} ${portions.except.join()}`;
      return { now: current, found: current === this.followed ? 0 : await this.endSome(tx, dayOf(at), portions) };
    });
    if (!portions.mayBeMore) this.followed = now;
    return found;
  }

  private async endSome(tx: Tx, today: string, portions: Portions): Promise<number> {
    const partners = this.directory.all().filter((partner) => partnerObstacles(partner, today).length > 0);
    const ids = [...new Set(partners.map((partner) => partner.partnerId))];
    const found = await portions.take(PORTION, (portion) => casesWithoutGround(tx, ids, portion));
    const refs = [...new Set(found.map((row) => row.caseRef))];
    const cases = [...(await this.cases.lock(tx, refs)).values()];
    const at = this.clock.now();
    const theirs = cases.flatMap((each) => each.offers.filter((offer) => ids.includes(offer.partnerId)));
    await this.cases.settle(
      tx,
      theirs.filter((offer) => isAnswerable(offer)).map(({ offerId }) => ({ offerId, state: 'released' })),
      at,
    );
    await this.outbox.add(tx, this.cases.cleared(theirs, at));
    const live = cases.flatMap((each) => each.confirmations.filter((confirmation) => ids.includes(confirmation.partnerId)));
    const ended = new Set(live.map((confirmation) => confirmation.confirmationId));
    await this.cases.replan(tx, [...(await this.cases.read(tx, refs)).values()], at, { ended });
    return found.length;
  }

  /** A partner that takes fewer people than it did loses those it cannot take, now and not at the gate. Returns 1 for a portion, 0 for none. */
  endOutgrown(portions: Portions): Promise<number> {
    return this.checking.next(portions, (partnerIds, after) =>
      this.transactions.run(SYSTEM, (tx) => this.checkSome(tx, partnerIds, after, portions)),
    );
  }

  /** Returns after which case there may be more. */
  private async checkSome(tx: Tx, partnerIds: readonly string[], after: string, portions: Portions): Promise<string | undefined> {
    const at = this.clock.now();
    await this.directory.refresh(tx, []);
    const refs = (await portions.take(PORTION, (portion) => casesHeldBy(tx, partnerIds, after, portion))).map((row) => row.caseRef);
    const outgrown = [...(await this.cases.read(tx, refs)).values()]
      .filter((each) => each.confirmations.some((promise) => !this.cases.canKeep(promise, each, dayOf(at))))
      .map(({ caseRef }) => caseRef);
    if (outgrown.length > 0) await this.cases.replan(tx, [...(await this.cases.lock(tx, outgrown)).values()], this.clock.now());
    return portions.mayBeMore ? refs.at(-1) : undefined;
  }

  /** Somebody new may serve a destination where nobody could: its open requests are looked at again. Returns 1 for a portion, 0 for none. */
  askNewPartners(portions: Portions): Promise<number> {
    return this.asking.next(portions, (countries, after) =>
      this.transactions.run(SYSTEM, (tx) => this.askSome(tx, countries, after, portions)),
    );
  }

  /** Returns after which case there may be more. */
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
      cleared.map(({ authority, country }) => attentionCleared(nobodyKey(authority, country), at)),
    );
  }
}
