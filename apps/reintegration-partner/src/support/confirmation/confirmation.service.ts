import { Injectable } from '@nestjs/common';
import { addDays, dayOf, FAMILY_TRACING, HOST_AUTHORITY, LONGEST_HOST_DAYS } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { runWithCauses } from '@safeguard/messaging';
import { afterCommit, answerKey, asSystem, Batches, recordAudit, rememberAnswers, Transactions } from '@safeguard/persistence';
import type { AnswerKey, Outcome, Traced, Tx } from '@safeguard/persistence';
import { Clock, newId, NotFoundOrDenied, Problem } from '@safeguard/platform';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import type { Candidate } from '../../matching/candidate.js';
import { continuedSuitabilityBlockers } from '../../matching/continued-eligibility.js';
import { vettingBlockers } from '../../matching/partner-eligibility.js';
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
import { caseOfRequests, revokeConfirmationLinks, insertConfirmations, lockCapacities, reserveFor } from './confirmation.queries.js';
import { answering, answerOf, checkDays, daysProblem, withinHostRequest } from './on-behalf.service.js';
import type { CapacityOnRecord } from './reserve.js';
import { acceptAnswer } from './take-answer.js';
import type { AnswerTerms, BatchCase } from './take-answer.js';

interface ConfirmationRequest {
  readonly caller: Caller;
  readonly requestId: string;
  readonly dto: ConfirmationDto;
  readonly channel: string;
  readonly key: AnswerKey | undefined;
}

type Entry = Traced<ConfirmationRequest>;

/** A partner's accepted reply, with the rows to write for it. */
interface Accepted {
  readonly entry: Entry;
  readonly write: ConfirmationWrite;
  readonly reservations: readonly ReservationWrite[];
  readonly view: ConfirmationView;
  readonly desk: BatchCase;
  readonly offer: OfferRow;
  readonly capacities: ReadonlyMap<ServiceCode, CapacityOnRecord>;
}

/**
 * Records confirmations. Confirmations that arrive together share a transaction, so a busy partner's counters are locked once per batch.
 * That lock and a constraint both ensure that the last place is taken only once.
 */
@Injectable()
export class ConfirmationService {
  private readonly batches = new Batches<ConfirmationRequest, ConfirmationView>((entries) => this.handle(entries));

  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly directory: PartnerDirectory,
    private readonly catalogues: CatalogueService,
    private readonly arrivalTimes: ArrivalTimeService,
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

  /** Handles one caller's batch, and writes it in that caller's context. */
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

  /** Locks and reads everything needed to validate the replies: each case, and its partners' capacity. */
  private async gather(tx: Tx, entries: readonly Entry[]): Promise<Gathered> {
    const cases = await this.cases.lockFor(
      tx,
      entries.map((entry) => entry.requestId),
    );
    const batchCases = await this.batchCasesOf(tx, entries, cases);
    const found: (Found | { readonly error: Problem })[] = [];
    for (const entry of entries) found.push(await this.find(tx, entry, batchCases.get(entry.requestId)));
    return { cases, found, capacities: await this.lockCapacities(tx, found) };
  }

  /** Returns the case's working state for each request in the batch of replies. A superseded request also maps to its case. */
  private async batchCasesOf(tx: Tx, entries: readonly Entry[], cases: ReadonlyMap<string, SupportCase>): Promise<Map<string, BatchCase>> {
    const batchCases = new Map([...cases].map(([caseRef, each]) => [caseRef, batchCaseOf(each)]));
    const byRequest = new Map([...batchCases.values()].map((batchCase) => [batchCase.requestId, batchCase]));
    const older = entries.map((entry) => entry.requestId).filter((id) => !byRequest.has(id));
    const caseOf = older.length === 0 ? new Map<string, string>() : await caseOfRequests(tx, older);
    for (const [requestId, caseRef] of caseOf) {
      const batchCase = batchCases.get(caseRef);
      if (batchCase !== undefined) byRequest.set(requestId, batchCase);
    }
    return byRequest;
  }

  /** Returns the case and offer that an entry refers to, or why it is refused. */
  private async find(tx: Tx, entry: Entry, batchCase: BatchCase | undefined): Promise<Found | { readonly error: Problem }> {
    const { caller, requestId, dto } = entry;
    const offer = batchCase === undefined ? null : answerableOffer(batchCase.offers, answering(caller, dto.onBehalf));
    if (batchCase === undefined || offer === null)
      return { error: new NotFoundOrDenied('The support request was not found, or your organisation is not being asked for it.') };
    if (offer.pause !== null) return { error: requestPaused() };
    const tooLong = batchCase.need.host === undefined ? daysProblem(dto) : undefined;
    if (tooLong !== undefined) return { error: tooLong };
    if (batchCase.requestId !== requestId) {
      const asked = await this.cases.needOf(tx, requestId);
      if (asked === null || !isSameNeed(asked, batchCase.need)) {
        return {
          error: new Problem(
            'request-superseded',
            412,
            'The request has been amended. Read the amendment named in `current`, and answer that.',
            { current: batchCase.requestId },
          ),
        };
      }
    }
    return { entry, desk: batchCase, offer };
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
    { entry, desk: batchCase, offer }: Found,
    capacities: Map<string, Map<ServiceCode, CapacityOnRecord>>,
    at: Date,
  ): Accepted | { error: Problem } {
    const { dto } = entry;
    const today = dayOf(at);
    const place = this.directory.place(offer.placeId);
    const need = this.cases.neededNow(batchCase, at);
    const there = capacities.get(offer.placeId) ?? new Map<ServiceCode, CapacityOnRecord>();
    const terms: AnswerTerms = {
      today,
      partnerObstacles:
        place === undefined
          ? ['not-vetted']
          : [...vettingBlockers(place, today, need.window?.latest), ...newBlockers(place, need, dto.services)],
      capacities: there,
      terms: (code) => this.catalogues.termsFor(code, need),
      validity: () => validityOf(need.window ?? { earliest: today, latest: today }, at, this.catalogues.catalogue.confirmation),
    };
    const answer = withinHostRequest(answerOf(dto), need);
    const taken = acceptAnswer(answer, offer, { ...batchCase, need }, terms);
    if ('slug' in taken) return { error: new Problem(taken.slug, taken.status, taken.detail, taken.members) };
    const write = confirmationOf(answer, { ...offer, siteId: place?.siteId ?? null }, batchCase, taken, {
      userId: entry.caller.userId,
      person: entry.caller.person,
      channel: entry.channel,
      confirmationId: newId(),
    });
    batchCase.confirmations.push(liveOf(write, need.heads.adults, place?.premises ?? [], at));
    // Searches by id, because another reply in this batch may have replaced the row that was found.
    const index = batchCase.offers.findIndex((each) => each.offerId === offer.offerId);
    // From now on the offer lists only the services that this partner has to provide.
    const others = batchCase.confirmations.filter(({ partnerId }) => partnerId !== offer.partnerId).flatMap(({ services }) => services);
    const answered = { ...offer, services: [...new Set([...offer.services, ...taken.services])].filter((code) => !others.includes(code)) };
    batchCase.offers.splice(index, 1, { ...answered, state: 'confirmed' });
    const { confirmationId, caseRef } = write;
    const reservations = taken.reserved.map((each) => ({ ...each, reservationId: newId(), confirmationId, caseRef }));
    return { entry, desk: batchCase, offer: answered, write, reservations, capacities: there, view: viewOf(write) };
  }

  private async write(tx: Tx, accepted: readonly Accepted[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    await insertConfirmations(
      tx,
      accepted.map((each) => each.write),
      at,
    );
    await asSystem(tx, () => this.applyEffects(tx, accepted, cases, at));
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
      this.directory.recordReserved(leftAfter(accepted), at);
    });
  }

  /** Applies the effects of confirmations: reserves places, releases other partners' offers and notifies the case. */
  private async applyEffects(tx: Tx, accepted: readonly Accepted[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    await reserveFor(
      tx,
      accepted.flatMap((each) => each.reservations),
      at,
    );
    const messages = accepted.map(({ write, desk: batchCase }) =>
      write.state === 'standing'
        ? supportConfirmed({ ...write, version: 1, othersConditions: null, validUntil: new Date(write.validUntil) })
        : callBackAwaited(write, write.country, at, batchCase.need.host === undefined ? undefined : HOST_AUTHORITY),
    );
    // A partner that confirms family tracing again is no longer ordered to stop it.
    const tracing = accepted.filter(({ write }) => write.services.includes(FAMILY_TRACING));
    const confirmed = [...new Set(accepted.map((each) => each.desk))].flatMap((batchCase) => {
      const before = cases.get(batchCase.caseRef);
      return before === undefined ? [] : [{ before, confirmations: batchCase.confirmations, offers: batchCase.offers }];
    });
    await this.cases.confirmed(
      tx,
      confirmed,
      accepted.map(({ offer }) => offer),
      at,
      [...messages, ...tracing.map(({ write }) => attentionCleared(tracingKey(write), at))],
    );
    const activeCaseRefs = accepted.filter(({ write }) => write.state === 'standing').map(({ write }) => write.caseRef);
    if (activeCaseRefs.length > 0) await this.arrivalTimes.askLeads(tx, activeCaseRefs, at);
    await this.writeLetters(tx, accepted, cases, at);
  }

  private async writeLetters(tx: Tx, accepted: readonly Accepted[], cases: ReadonlyMap<string, SupportCase>, at: Date): Promise<void> {
    // Replaces the links of ended confirmations, which would work again with the new confirmation. Revoking them is not enough, because
    // after the departure the partner needs a link to raise alarms.
    const reconfirmed = accepted.filter(
      ({ offer, desk: batchCase }) =>
        offer.version > 0 && cases.get(batchCase.caseRef)?.confirmations.every(({ partnerId }) => partnerId !== offer.partnerId),
    );
    const replaced = await revokeConfirmationLinks(
      tx,
      reconfirmed.map(({ offer }) => offer.offerId),
      at,
    );
    // A partner that replied without an account gets a link, to see what was recorded and to withdraw.
    const withoutAccount = accepted.filter(({ write }) => write.channel !== 'account').map(({ offer }) => offer.offerId);
    await this.cases.sendLetters(tx, [...replaced, ...withoutAccount], 'kept', at);
  }
}

interface Found {
  readonly entry: Entry;
  readonly desk: BatchCase;
  readonly offer: OfferRow;
}

interface Gathered {
  readonly cases: ReadonlyMap<string, SupportCase>;
  readonly found: readonly (Found | { readonly error: Problem })[];
  readonly capacities: Map<string, Map<ServiceCode, CapacityOnRecord>>;
}

/** Returns the places that partners have left after a batch. The batch's confirmations have already updated these counters in place. */
function leftAfter(accepted: readonly Accepted[]): TakenPlaces[] {
  const partners = new Map(accepted.map(({ capacities, write }) => [capacities, write.partnerId]));
  return [...partners].flatMap(([capacities, partnerId]) =>
    [...capacities.values()].map(({ serviceId, free }) => ({ serviceId, partnerId, free })),
  );
}

function batchCaseOf(each: SupportCase): BatchCase {
  const { caseRef, requestId, revision, phase, need, arrivesBy } = each;
  return { caseRef, requestId, revision, phase, need, arrivesBy, confirmations: [...each.confirmations], offers: [...each.offers] };
}

function viewOf(write: ConfirmationWrite): ConfirmationView {
  const { confirmationId, requestId, caseRef, state, services, coversFrom, coversTo, lead, validUntil, reaffirmBy } = write;
  return { confirmationId, supportRequestId: requestId, caseRef, state, services, coversFrom, coversTo, lead, validUntil, reaffirmBy };
}

/**
 * Returns why the partner has become unsuitable since it was asked, such as a move, a lost licence or new restrictions. The partner is
 * never told that a location is a place of risk (docs/concepts/support.md).
 */
function newBlockers(place: Candidate, need: SupportNeed, services: readonly ServiceCode[]): string[] {
  return [
    ...new Set(continuedSuitabilityBlockers(place, need, services).map((obstacle) => (obstacle === 'place-excluded' ? 'place' : obstacle))),
  ];
}
