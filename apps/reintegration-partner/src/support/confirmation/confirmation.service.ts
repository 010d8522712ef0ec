import { Injectable } from '@nestjs/common';
import { addDays, dayOf, FAMILY_TRACING, HOST_AUTHORITY, LONGEST_HOST_DAYS } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { runWithCauses } from '@safeguard/messaging';
import { afterCommit, answerKey, asSystem, Batches, recordAudit, rememberAnswers, Transactions } from '@safeguard/persistence';
import type { AnswerKey, Outcome, Traced, Tx } from '@safeguard/persistence';
import { Clock, newId, NotYours, Problem } from '@safeguard/platform';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import type { Candidate } from '../../matching/candidate.js';
import { lastingObstacles } from '../../matching/continued-eligibility.js';
import { partnerObstacles } from '../../matching/partner-eligibility.js';
import { ArrivalTimeService } from '../arrival-time/arrival-time.service.js';
import { isSameNeed } from '../../catalogue/need/support-need.js';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { PartnerDirectory } from '../../matching/partner-directory.service.js';
import type { TakenPlaces } from '../../matching/partner-directory.service.js';
import { requestPaused, SupportCaseService } from '../support-request/support-case.service.js';
import type { OfferRow, SupportCase } from '../support-request/support-case.js';
import { attentionCleared, callBackAwaited, supportConfirmed, tracingKey } from '../support-request/support-messages.js';
import { validityOf } from '../support-request/validity.js';
import { confirmationOf, liveOf } from './accepted-answer.js';
import type { ConfirmationWrite, ReservationWrite } from './accepted-answer.js';
import { answerableOffer } from './answer-access.js';
import type { ConfirmationDto, ConfirmationView } from './confirmation.dto.js';
import { caseOfRequests, endPromiseLinks, insertConfirmations, lockCapacities, reserveFor } from './confirmation.queries.js';
import { answering, answerOf, checkDays, daysProblem, withinHostRequest } from './on-behalf.service.js';
import type { CapacityOnRecord } from './reserve.js';
import { takeAnswer } from './take-answer.js';
import type { AnswerTerms, Desk } from './take-answer.js';

interface Yes {
  readonly caller: Caller;
  readonly requestId: string;
  readonly dto: ConfirmationDto;
  readonly channel: string;
  readonly key: AnswerKey | undefined;
}

type Entry = Traced<Yes>;

/** An answer that was taken, with what it writes. */
interface Accepted {
  readonly entry: Entry;
  readonly write: ConfirmationWrite;
  readonly reservations: readonly ReservationWrite[];
  readonly view: ConfirmationView;
  readonly desk: Desk;
  readonly offer: OfferRow;
  readonly capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>;
}

/**
 * Takes confirmations. Those that arrive together share a transaction: the counters of a sought-after partner are locked once a
 * batch, and the last place is taken once because it is counted under that lock, and by a constraint besides.
 */
@Injectable()
export class ConfirmationService {
  private readonly batches = new Batches<Yes, ConfirmationView>((entries) => this.handle(entries));

  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly directory: PartnerDirectory,
    private readonly catalogues: CatalogueService,
    private readonly hours: ArrivalTimeService,
    private readonly clock: Clock,
  ) {}

  /**
   * Confirms services of a request. Refusals: `not-found` 404 when it was not offered to the caller; `request-superseded` 412 when a
   * newer revision asks for something else; `capacity-exhausted`, `already-covered`, `not-offered`, `window-not-covered`,
   * `window-passed`, `request-closed`, `partner-not-eligible`, `conflict-of-interest` 409.
   */
  confirm(caller: Caller, requestId: string, dto: ConfirmationDto, channel = 'account'): Promise<ConfirmationView> {
    checkDays(dto, LONGEST_HOST_DAYS);
    answering(caller, dto.onBehalf);
    return this.batches.add({ caller, requestId: requestId.toLowerCase(), dto, channel, key: answerKey() });
  }

  /** Of one caller, in whose context the answers are written. */
  private async handle(entries: readonly Entry[]): Promise<readonly Outcome<ConfirmationView>[]> {
    const [first] = entries;
    if (first === undefined) return [];
    return this.transactions.byKey.run(first.caller, async (tx) => {
      const { cases, found, capacities } = await asSystem(tx, () => this.gather(tx, entries));
      const at = this.clock.now();
      const outcomes = found.map((each) => ('error' in each ? each : this.take(each, capacities, at)));
      const accepted = outcomes.filter((outcome): outcome is Accepted => 'write' in outcome);
      const causes = accepted.map(({ write, entry }) => ({ subject: write.caseRef, trace: entry.trace }));
      if (accepted.length > 0) await runWithCauses(causes, () => this.write(tx, accepted, cases, at));
      return outcomes.map((outcome) => ('write' in outcome ? { value: outcome.view } : outcome));
    });
  }

  /** Locks and reads what the answers are judged by: all of each case, and the places of its partners. */
  private async gather(tx: Tx, entries: readonly Entry[]): Promise<Gathered> {
    const cases = await this.cases.lockFor(
      tx,
      entries.map((entry) => entry.requestId),
    );
    const desks = await this.desksOf(tx, entries, cases);
    const found: (Found | { readonly error: Problem })[] = [];
    for (const entry of entries) found.push(await this.find(tx, entry, desks.get(entry.requestId)));
    return { cases, found, capacities: await this.lockCapacities(tx, found) };
  }

  /** The desk of each request that was answered; requests that are superseded lead to the desk of their case. */
  private async desksOf(tx: Tx, entries: readonly Entry[], cases: ReadonlyMap<string, SupportCase>): Promise<Map<string, Desk>> {
    const desks = new Map([...cases].map(([caseRef, each]) => [caseRef, deskOf(each)]));
    const byRequest = new Map([...desks.values()].map((desk) => [desk.requestId, desk]));
    const older = entries.map((entry) => entry.requestId).filter((id) => !byRequest.has(id));
    const caseOf = older.length === 0 ? new Map<string, string>() : await caseOfRequests(tx, older);
    for (const [requestId, caseRef] of caseOf) {
      const desk = desks.get(caseRef);
      if (desk !== undefined) byRequest.set(requestId, desk);
    }
    return byRequest;
  }

  /** The desk and the offer an entry is about, or why it is not answered. */
  private async find(tx: Tx, entry: Entry, desk: Desk | undefined): Promise<Found | { readonly error: Problem }> {
    const { caller, requestId, dto } = entry;
    const offer = desk === undefined ? null : answerableOffer(desk.offers, answering(caller, dto.onBehalf));
    if (desk === undefined || offer === null)
      return { error: new NotYours('The support request was not found, or your organisation is not being asked for it.') };
    if (offer.pause !== null) return { error: requestPaused() };
    const tooLong = desk.need.host === undefined ? daysProblem(dto) : undefined;
    if (tooLong !== undefined) return { error: tooLong };
    if (desk.requestId !== requestId) {
      const asked = await this.cases.needOf(tx, requestId);
      if (asked === null || !isSameNeed(asked, desk.need)) {
        return {
          error: new Problem(
            'request-superseded',
            412,
            'The request has been amended. Read the amendment named in `current`, and answer that.',
            { current: desk.requestId },
          ),
        };
      }
    }
    return { entry, desk, offer };
  }

  private lockCapacities(
    tx: Tx,
    found: readonly (Found | { readonly error: Problem })[],
  ): Promise<Map<string, Map<ServiceCode, CapacityOnRecord>>> {
    const asked = found.filter((each): each is Found => 'desk' in each);
    if (asked.length === 0) return Promise.resolve(new Map<string, Map<ServiceCode, CapacityOnRecord>>());
    const codes = [...new Set(asked.flatMap(({ entry }) => entry.dto.services))];
    const covered = asked.flatMap(({ entry }) => [entry.dto.coversFrom, entry.dto.coversTo]).sort();
    const kept = Math.max(0, ...codes.map((code) => this.catalogues.entry(code).keptDays));
    const days = { from: covered[0] ?? '', until: addDays(covered.at(-1) ?? '', kept) };
    return lockCapacities(tx, [...new Set(asked.map(({ offer }) => offer.placeId))], codes, days);
  }

  private take(
    { entry, desk, offer }: Found,
    capacities: Map<string, Map<ServiceCode, CapacityOnRecord>>,
    at: Date,
  ): Accepted | { error: Problem } {
    const { dto } = entry;
    const today = dayOf(at);
    const place = this.directory.place(offer.placeId);
    const need = this.cases.neededNow(desk, at);
    const there = capacities.get(offer.placeId) ?? new Map<ServiceCode, CapacityOnRecord>();
    const terms: AnswerTerms = {
      today,
      partnerObstacles:
        place === undefined
          ? ['not-vetted']
          : [...partnerObstacles(place, today, need.window?.latest), ...outgrown(place, need, dto.services)],
      capacities: there,
      terms: (code) => this.catalogues.termsFor(code, need),
      validity: () => validityOf(need.window ?? { earliest: today, latest: today }, at, this.catalogues.catalogue.confirmation),
    };
    const answer = withinHostRequest(answerOf(dto), need);
    const taken = takeAnswer(answer, offer, { ...desk, need }, terms);
    if ('slug' in taken) return { error: new Problem(taken.slug, taken.status, taken.detail, taken.members) };
    const write = confirmationOf(answer, { ...offer, siteId: place?.siteId ?? null }, desk, taken, {
      userId: entry.caller.userId,
      person: entry.caller.person,
      channel: entry.channel,
      confirmationId: newId(),
    });
    desk.confirmations.push(liveOf(write, need.heads.adults, place?.premises ?? [], at));
    // By id: another answer of this batch may have replaced the row that was found.
    const index = desk.offers.findIndex((each) => each.offerId === offer.offerId);
    // Its partner reads its offer from now on as what it has to give.
    const others = desk.confirmations.filter(({ partnerId }) => partnerId !== offer.partnerId).flatMap(({ services }) => services);
    const answered = { ...offer, services: offer.services.filter((code) => !others.includes(code)) };
    desk.offers.splice(index, 1, { ...answered, state: 'confirmed' });
    const { confirmationId, caseRef } = write;
    const reservations = taken.reserved.map((each) => ({ ...each, reservationId: newId(), confirmationId, caseRef }));
    return { entry, desk, offer: answered, write, reservations, capacities: there, view: viewOf(write) };
  }

  private async write(tx: Tx, accepted: readonly Accepted[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    await insertConfirmations(
      tx,
      accepted.map((each) => each.write),
      at,
    );
    await asSystem(tx, () => this.follow(tx, accepted, cases, at));
    await recordAudit(
      tx,
      accepted.map(({ entry, write }) => ({
        action: 'support-request.confirm',
        caller: entry.caller,
        subject: write.caseRef,
        detail: { supportRequestId: write.requestId, confirmationId: write.confirmationId, state: write.state },
      })),
      at,
    );
    await rememberAnswers(
      tx,
      accepted.flatMap(({ entry, view }) => (entry.key === undefined ? [] : [{ key: entry.key, answer: view }])),
    );
    afterCommit(tx, () => {
      this.directory.took(leftAfter(accepted), at);
    });
  }

  /** What a yes brings with it: places are held, whoever else was asked hears that it is settled, and the case is told. */
  private async follow(tx: Tx, accepted: readonly Accepted[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    await reserveFor(
      tx,
      accepted.flatMap((each) => each.reservations),
      at,
    );
    const messages = accepted.map(({ write, desk }) =>
      write.state === 'standing'
        ? supportConfirmed({ ...write, version: 1, othersConditions: null, validUntil: new Date(write.validUntil) })
        : callBackAwaited(write, write.country, at, desk.need.host === undefined ? undefined : HOST_AUTHORITY),
    );
    // Who promises to trace her family is no longer to stop that.
    const tracing = accepted.filter(({ write }) => write.services.includes(FAMILY_TRACING));
    const confirmed = [...new Set(accepted.map((each) => each.desk))].flatMap((desk) => {
      const before = cases.get(desk.caseRef);
      return before === undefined ? [] : [{ before, confirmations: desk.confirmations, offers: desk.offers }];
    });
    await this.cases.confirmed(
      tx,
      confirmed,
      accepted.map(({ offer }) => offer),
      at,
      [...messages, ...tracing.map(({ write }) => attentionCleared(tracingKey(write), at))],
    );
    const counting = accepted.filter(({ write }) => write.state === 'standing').map(({ write }) => write.caseRef);
    if (counting.length > 0) await this.hours.askLeads(tx, counting, at);
    await this.writeLetters(tx, accepted, cases, at);
  }

  private async writeLetters(tx: Tx, accepted: readonly Accepted[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    // Links of promises that are over would come to life with this one. New ones replace them: abroad they carry the alarm.
    const anew = accepted.filter(
      ({ offer, desk }) =>
        offer.version > 0 && cases.get(desk.caseRef)?.confirmations.every(({ partnerId }) => partnerId !== offer.partnerId),
    );
    const replaced = await endPromiseLinks(
      tx,
      anew.map(({ offer }) => offer.offerId),
      at,
    );
    // Who answers without an account changes its mind without one, and sees what was recorded for it.
    const byOtherWays = accepted.filter(({ write }) => write.channel !== 'account').map(({ offer }) => offer.offerId);
    await this.cases.write(tx, [...replaced, ...byOtherWays], 'kept', at);
  }
}

interface Found {
  readonly entry: Entry;
  readonly desk: Desk;
  readonly offer: OfferRow;
}

interface Gathered {
  readonly cases: ReadonlyMap<string, SupportCase>;
  readonly found: readonly (Found | { readonly error: Problem })[];
  readonly capacities: Map<string, Map<ServiceCode, CapacityOnRecord>>;
}

/** What partners have left after all answers of a batch, which moved these counters in place. */
function leftAfter(accepted: readonly Accepted[]): TakenPlaces[] {
  const partners = new Map(accepted.map(({ capacities, write }) => [capacities, write.partnerId]));
  return [...partners].flatMap(([capacities, partnerId]) =>
    [...capacities.values()].map(({ serviceId, free }) => ({ serviceId, partnerId, free })),
  );
}

function deskOf(each: SupportCase): Desk {
  const { caseRef, requestId, revision, phase, need, arrivesBy } = each;
  return { caseRef, requestId, revision, phase, need, arrivesBy, confirmations: [...each.confirmations], offers: [...each.offers] };
}

function viewOf(write: ConfirmationWrite): ConfirmationView {
  const { confirmationId, requestId, caseRef, state, services, coversFrom, coversTo, lead, validUntil, reaffirmBy } = write;
  return { confirmationId, supportRequestId: requestId, caseRef, state, services, coversFrom, coversTo, lead, validUntil, reaffirmBy };
}

/**
 * What has changed since it was asked: the partner moved, lost its licence, takes others than these people. It is never told that a place
 * is one of risk to somebody (docs/concepts/support.md).
 */
function outgrown(place: Candidate, need: SupportNeed, services: readonly ServiceCode[]): string[] {
  return [...new Set(lastingObstacles(place, need, services).map((obstacle) => (obstacle === 'place-excluded' ? 'place' : obstacle)))];
}
