import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import { SupportOutbox } from './support-outbox.service.js';
import { answerTimes } from './answer-times.js';
import type { LetterOptions } from './letter.queries.js';
import { holdersOf, markInDoubt, shortAfter } from './reaffirmation.queries.js';
import type { Doubted } from './reaffirmation.queries.js';
import type { ConfirmationRow, SupportCase } from './support-case.js';
import { SupportCaseService } from './support-case.service.js';
import { answersIn, attentionRaised, doubtKey } from './support-messages.js';

/**
 * Asks a partner to re-affirm a promise whose ground has changed. Until it has, the places stay held and nobody leaves on it; after T-04 it
 * lapses. Whoever has left keeps it, answered or not: nobody else is there in time.
 */
@Injectable()
export class ReaffirmationService {
  constructor(
    private readonly cases: SupportCaseService,
    private readonly catalogues: CatalogueService,
    private readonly directory: PartnerDirectory,
    private readonly outbox: SupportOutbox,
  ) {}

  /** Before the places are taken off: afterwards a day that had too few looks like one that is just full. */
  async askWhoIsShort(tx: Tx, serviceId: string, fewer: number, at: Date): Promise<void> {
    if (fewer > 0) await this.ask(tx, await asSystem(tx, () => shortAfter(tx, serviceId, fewer, dayOf(at))), at);
  }

  async askHolders(tx: Tx, serviceIds: readonly string[], at: Date): Promise<void> {
    if (serviceIds.length > 0) await this.ask(tx, await asSystem(tx, () => holdersOf(tx, serviceIds, dayOf(at))), at);
  }

  /** @param alsoTo offers whose partners are written to anyway: one letter says both */
  async ask(tx: Tx, doubted: readonly Doubted[], at: Date, alsoTo: readonly string[] = [], letter: LetterOptions = {}): Promise<void> {
    if (doubted.length === 0) return this.cases.write(tx, alsoTo, 'kept', at, letter);
    const cases = await this.cases.lock(tx, [...new Set(doubted.map(({ caseRef }) => caseRef))]);
    const live = doubted.flatMap((each) => {
      const of = cases.get(each.caseRef);
      const promise = of?.confirmations.find(({ confirmationId }) => confirmationId === each.confirmationId);
      return of === undefined || promise === undefined ? [] : [{ of, promise, row: { ...each, answerBy: this.answerBy(of, promise, at) } }];
    });
    const rows = live.map(({ row }) => row);
    await asSystem(tx, () => markInDoubt(tx, rows));
    // The others await a word already, and their partners may not know the case.
    const standing = live.filter(({ promise }) => promise.state === 'standing');
    await this.outbox.add(
      tx,
      standing.flatMap(({ of, promise }) => alerts(of, promise, at)),
    );
    // One count lowers many services, and is one letter.
    const news = standing.filter(({ promise, row }) => !promise.inDoubt || row.shortOf === undefined);
    const offers = news.flatMap(({ of, promise }) => of.offers.filter(({ partnerId }) => partnerId === promise.partnerId));
    await this.cases.write(tx, [...alsoTo, ...offers.map(({ offerId }) => offerId)], 'kept', at, letter);
  }

  private answerBy({ phase }: SupportCase, { state, placeId, validUntil }: ConfirmationRow, at: Date): Date | null {
    if (phase === 'departed' || state !== 'standing') return null;
    const { answerDueAt } = answerTimes(at, this.catalogues.catalogue, this.directory.calendarAt(placeId));
    return new Date(Math.min(answerDueAt.getTime(), Date.parse(validUntil)));
  }
}

/** Two, so that a partner who takes its own on does not quiet the authority's. */
function alerts(of: SupportCase, { confirmationId, organisation }: ConfirmationRow, at: Date): object[] {
  const { caseRef, authority, need } = of;
  const severity = of.phase === 'departed' ? 'high' : 'warning';
  const reasons = ['promise-in-doubt'];
  // Abroad a doubt may stand for months, and each further one has a ground of its own.
  const doubt = { code: 'AL-09', severity, caseRef, authority, country: need.country, reasons, callsAgain: true } as const;
  const officers = [{ role: 'officer', organisation: authority }];
  return [
    attentionRaised({ ...doubt, dedupeKey: doubtKey(confirmationId, 'partner', severity), audience: answersIn(of, organisation) }, at),
    attentionRaised({ ...doubt, dedupeKey: doubtKey(confirmationId, 'authority', severity), audience: officers }, at),
  ];
}
