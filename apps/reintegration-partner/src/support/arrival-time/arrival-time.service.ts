import { Injectable } from '@nestjs/common';
import type { ReturnHourChanged } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { SecondPersonCheck, Outbox } from '@safeguard/messaging';
import { asSystem, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, Problem } from '@safeguard/platform';
import { recordAnswer } from '../confirmation/answer-record.service.js';
import { askedCase, caseOfRequest, requestNotFound } from '../confirmation/requested-case.service.js';
import { answering } from '../confirmation/on-behalf.service.js';
import { newestOfEachCase } from '../return-event/newest-of-each-case.js';
import { requestPaused, SupportCaseService } from '../support-request/support-case.service.js';
import { isAskedByLiaison, isLeading } from '../support-request/support-case.js';
import type { ConfirmationRow, SupportCase } from '../support-request/support-case.js';
import {
  partnerAudienceIn,
  attentionCleared,
  attentionRaised,
  callBackAwaited,
  callBackKey,
  arrivalTimeAskedKey,
  arrivalTimeRefusedKey,
  arrivalTimeCallBackId,
  supportConfirmed,
} from '../support-request/support-messages.js';
import type { ArrivalHourView, HourAnswerDto } from './arrival-time.dto.js';
import { conditionsOfOthers, isAnyNew, isAskedOf, isConditional } from './arrival-time.js';
import {
  setAcceptedArrivalTime,
  clearArrivalTimeAnswer,
  clearFirstArrivalTimeAnswers,
  arrivalTimesToAsk,
  ensureCasesForArrivalTimes,
  storeArrivalTimeAnswer,
  storeArrivalTimeCallBack,
  storeConditionsOfOthers,
  storeArrivalTimes,
  readArrivalTime,
  unacceptedArrivalTimes,
  withConditionsOfOthers,
  casesWithFutureArrival,
} from './arrival-time.queries.js';
import type { StoredArrivalTime } from './arrival-time.queries.js';
import { BookedArrivalService } from './booked-arrival.service.js';

const callBackIdOf = ({ confirmationId }: ConfirmationRow): string => arrivalTimeCallBackId(confirmationId);
const hasChanged = ({ arrivesAt, before }: StoredArrivalTime): boolean => before?.getTime() !== arrivesAt?.getTime();
const NO_LIAISON = { toldTo: null, toldPerson: null };

/** An arrival time with its case and the lead partner's confirmation. */
interface ArrivalQuestion {
  readonly each: SupportCase;
  readonly lead: ConfirmationRow;
  readonly arrivesAt: Date;
}

/**
 * Asks the lead partner to accept an arrival time, since a journey may move within the travel window (docs/concepts/follow-up.md). The
 * partner replies itself, or through two liaisons if it has no account. The lead must accept a changed time before departure. It must also
 * accept the first time if its confirmation has conditions, or if another partner's confirmation has conditions about the time.
 */
@Injectable()
export class ArrivalTimeService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: Outbox,
    private readonly booked: BookedArrivalService,
    private readonly secondPersonCheck: SecondPersonCheck,
    private readonly clock: Clock,
  ) {}

  /**
   * Stores changed arrival times and asks the lead partners to accept them. An earlier acceptance does not cover a new time. Without a
   * journey there is nothing to accept.
   */
  async ask(tx: Tx, changes: readonly ReturnHourChanged[]): Promise<void> {
    const newest = newestOfEachCase(changes, isLater);
    await ensureCasesForArrivalTimes(tx, newest);
    const cases = await this.cases.lock(
      tx,
      newest.map(({ caseRef }) => caseRef),
    );
    const at = this.clock.now();
    const stored = await storeArrivalTimes(tx, newest);
    for (const { caseRef, before } of stored.filter(hasChanged)) {
      const each = cases.get(caseRef);
      if (each === undefined) continue;
      // Includes a lead that was asked and whose dates have moved since.
      const asked =
        before === null ? [] : each.confirmations.filter(({ lead }) => lead).map((of) => arrivalTimeAskedKey(of.confirmationId, before));
      await this.outbox.add(
        tx,
        [arrivalTimeRefusedKey(each.caseRef), ...asked].map((key) => attentionCleared(key, at)),
      );
      const lead = leadOf(each);
      if (lead === undefined) continue;
      // Also republishes a conditional confirmation, because it may predate the publishing of conditions. Intake would then not know them,
      // and the rest of a family would not wait.
      if (lead.acceptedArrivalAt !== null || (before === null && isConditional(lead))) await this.publishAcceptedTime(tx, each, lead, null);
      await this.outbox.add(tx, [attentionCleared(callBackKey(callBackIdOf(lead)), at)]);
    }
    await this.booked.share(
      tx,
      stored.map(({ caseRef }) => caseRef),
    );
    // Asks the lead even if the time is unchanged. It may have been changed and changed back, or saved again because nobody was asked.
    if (stored.length > 0)
      await this.askLeads(
        tx,
        stored.map(({ caseRef }) => caseRef),
        at,
      );
  }

  /** Clears the alerts that ask a partner to accept a first arrival time, because it cannot reply after the departure. */
  async endFirstQuestions(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const keys = (await clearFirstArrivalTimeAnswers(tx, caseRefs)).flatMap(({ caseRef, confirmationId, arrivesAt }) => [
      arrivalTimeAskedKey(confirmationId, arrivesAt),
      arrivalTimeRefusedKey(caseRef),
      callBackKey(arrivalTimeCallBackId(confirmationId)),
    ]);
    await this.outbox.add(
      tx,
      keys.map((key) => attentionCleared(key, at)),
    );
  }

  /**
   * Clears the alerts that ask a partner to accept an arrival time, because nobody travels while the approval is suspended. Departure still
   * needs the acceptance.
   */
  async suspendQuestions(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const hours = caseRefs.length === 0 ? [] : await unacceptedArrivalTimes(tx, caseRefs);
    await this.outbox.add(
      tx,
      hours.map(({ confirmationId, arrivesAt }) => attentionCleared(arrivalTimeAskedKey(confirmationId, arrivesAt), at)),
    );
  }

  /**
   * Asks the lead partner again to accept the arrival time after a departure or suspension ended that request, if the journey can still
   * take place. The cases must be locked.
   */
  async askAgain(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const ahead = caseRefs.length === 0 ? [] : await casesWithFutureArrival(tx, caseRefs, at);
    if (ahead.length > 0) await this.askLeads(tx, ahead, at);
  }

  /** Whether the lead partner has yet to accept the currently planned arrival time. */
  async isOpen(tx: Tx, each: SupportCase): Promise<boolean> {
    const lead = leadOf(each);
    const hour = await readArrivalTime(tx, each.caseRef);
    if (lead === undefined) return false;
    // The lead has not been told some of the other partners' conditions, because its confirmation dates from before these were forwarded.
    if (isAnyNew(conditionsOfOthers(each.confirmations), lead.othersConditions)) return true;
    // An unknown arrival time satisfies no conditions. Its message may be in transit, or it was planned before first arrival times were
    // published.
    if (hour === undefined) return isAskedOf(lead, { first: true });
    return isAskedOf(lead, hour) && Date.parse(lead.acceptedArrivalAt ?? '') !== hour.arrivesAt.getTime();
  }

  /**
   * Asks the lead partners that have yet to accept an arrival time. Runs after a time was received or a confirmation became active. The
   * cases must be locked.
   */
  askLeads(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    return asSystem(tx, async () => {
      await this.passOnConditions(tx, caseRefs, at);
      const toAsk = await arrivalTimesToAsk(tx, caseRefs);
      if (toAsk.length === 0) return;
      const cases = await this.cases.read(
        tx,
        toAsk.map(({ caseRef }) => caseRef),
      );
      const questions = toAsk.flatMap(({ caseRef, arrivesAt, isAsked }) => {
        if (!isAsked) return [attentionCleared(arrivalTimeRefusedKey(caseRef), at)];
        const each = cases.get(caseRef);
        const lead = each === undefined ? undefined : leadOf(each);
        return each === undefined || lead === undefined || each.paused ? [] : [arrivalTimeAlert({ each, lead, arrivesAt }, at)];
      });
      await this.outbox.add(tx, questions);
    });
  }

  /**
   * Forwards other partners' conditions on the arrival time to the lead, which is responsible for those too (docs/concepts/support.md). A
   * new condition voids the lead's earlier acceptance.
   */
  private async passOnConditions(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const concerned = await withConditionsOfOthers(tx, caseRefs);
    if (concerned.length === 0) return;
    for (const each of (await this.cases.read(tx, concerned)).values()) {
      const lead = leadOf(each);
      const othersConditions = conditionsOfOthers(each.confirmations);
      if (lead === undefined || othersConditions.join() === (lead.othersConditions ?? []).join()) continue;
      await storeConditionsOfOthers(tx, lead.confirmationId, othersConditions);
      if (isAnyNew(othersConditions, lead.othersConditions)) await this.publishAcceptedTime(tx, each, { ...lead, othersConditions }, null);
      await clearArrivalTimeAnswer(tx, each.caseRef);
      await this.outbox.add(tx, [
        attentionCleared(arrivalTimeRefusedKey(each.caseRef), at),
        attentionCleared(callBackKey(callBackIdOf(lead)), at),
      ]);
    }
  }

  /**
   * Records the lead partner's acceptance or refusal of the arrival time. Throws `not-found` (404), or `nothing-confirmed` (409) for a
   * partner that is not the lead. Throws 422 if another time is planned now, no acceptance was requested, or a condition was not read.
   */
  answer(
    caller: Caller,
    requestId: string,
    { arrivesAt, answer, othersConditions, refusalId, onBehalf }: HourAnswerDto,
  ): Promise<ArrivalHourView> {
    return this.transactions.answer(caller, async (tx) => {
      const { each, offer } = await askedCase(tx, this.cases, requestId, answering(caller, onBehalf));
      if (each.paused) throw requestPaused();
      const lead = leadOf(each);
      if (lead?.partnerId !== offer.partnerId)
        throw new Problem('nothing-confirmed', 409, 'Only the lead partner can accept or refuse the arrival time.');
      const at = this.clock.now();
      const hour = await asSystem(tx, () => readArrivalTime(tx, each.caseRef));
      if (hour?.arrivesAt.getTime() !== Date.parse(arrivesAt) || !isAskedOf(lead, hour) || (hour.first && each.phase === 'departed')) {
        throw invalidField('#/arrivesAt', 'hour-planned', 'must be the currently planned arrival time');
      }
      if (answer === 'accepted' && isAnyNew(lead.othersConditions, othersConditions)) {
        throw invalidField('#/othersConditions', 'conditions-read', 'must be the current conditions');
      }
      // An acceptance must name the active refusal, because otherwise it may be older than that refusal.
      const isRefused = hour.refusalId !== null && hour.confirmationId === lead.confirmationId;
      if (answer === 'accepted' && isRefused && hour.refusalId !== refusalId?.toLowerCase())
        throw new Problem(
          'revision-changed',
          412,
          'This arrival time was refused. To accept it after all, read the request and send its `refusalId`.',
        );
      await recordAnswer(tx, caller, 'support-request.answer-hour', each, { arrivesAt, answer, told: onBehalf }, at);
      const about = { each, lead, arrivesAt: hour.arrivesAt };
      return asSystem(tx, () => {
        if (answer === 'refused') return this.refuse(tx, about, at);
        return onBehalf === undefined ? this.acceptDirectly(tx, about, at) : this.awaitCallBack(tx, caller, about, at);
      });
    });
  }

  /**
   * Records the second liaison's call-back. Throws `not-found` (404), `not-awaiting-call-back` (409), or `second-person` (409) for the
   * liaison who relayed the reply.
   */
  async callBack(caller: Caller, requestId: string, read?: string): Promise<ArrivalHourView> {
    // Runs before the main transaction, so that the case is not locked during the call to another service.
    const first = await this.transactions.run(caller, async (tx) => {
      const each = await caseOfRequest(tx, this.cases, requestId);
      return each === undefined ? undefined : asSystem(tx, () => readArrivalTime(tx, each.caseRef));
    });
    const firstRecordedBy = first?.toldTo ?? null;
    const isSecond =
      firstRecordedBy === null ||
      (await this.secondPersonCheck.areDifferentPeople({ userId: firstRecordedBy, person: first?.toldPerson ?? null }, caller));
    return this.transactions.answer(caller, async (tx) => {
      const each = await caseOfRequest(tx, this.cases, requestId);
      const lead = each === undefined ? undefined : leadOf(each);
      if (each === undefined || lead === undefined || !isAskedByLiaison(each, lead.partnerId)) throw requestNotFound();
      const at = this.clock.now();
      const hour = await asSystem(tx, () => readArrivalTime(tx, each.caseRef));
      if (hour === undefined || hour.toldTo === null || hour.confirmationId !== lead.confirmationId)
        throw new Problem('not-awaiting-call-back', 409, 'No answer about the arrival time is waiting for a call-back.');
      if (read !== undefined && Date.parse(read) !== hour.arrivesAt.getTime())
        throw new Problem('revision-changed', 412, 'Another arrival time is planned now. Read it, then call the partner again.');
      // Checks again, because another time may have been planned meanwhile, and another liaison may have relayed the reply to it.
      if (!isSecond || hour.toldTo !== firstRecordedBy || hour.arrivesAt.getTime() !== first?.arrivesAt.getTime())
        throw new Problem('second-person', 409, 'A different liaison must make the call-back.');
      const { arrivesAt } = hour;
      await recordAnswer(tx, caller, 'support-request.call-back', each, { arrivesAt: arrivesAt.toISOString() }, at);
      return asSystem(tx, async () => {
        await storeArrivalTimeCallBack(tx, each.caseRef, caller.userId);
        return this.accept(tx, { each, lead, arrivesAt }, at);
      });
    });
  }

  private async awaitCallBack(tx: Tx, caller: Caller, { each, lead, arrivesAt }: ArrivalQuestion, at: Date): Promise<ArrivalHourView> {
    const { confirmationId } = lead;
    await storeArrivalTimeAnswer(tx, each.caseRef, {
      refused: false,
      confirmationId,
      toldTo: caller.userId,
      toldPerson: caller.person ?? null,
    });
    const awaited = callBackAwaited({ confirmationId: callBackIdOf(lead), reaffirmBy: null }, each.need.country, at);
    await this.outbox.add(tx, [attentionCleared(arrivalTimeRefusedKey(each.caseRef), at), awaited]);
    return { arrivesAt: arrivesAt.toISOString(), state: 'awaiting-call-back' };
  }

  private async acceptDirectly(tx: Tx, about: ArrivalQuestion, at: Date): Promise<ArrivalHourView> {
    await storeArrivalTimeAnswer(tx, about.each.caseRef, { refused: false, confirmationId: about.lead.confirmationId, ...NO_LIAISON });
    return this.accept(tx, about, at);
  }

  private async accept(tx: Tx, { each, lead, arrivesAt }: ArrivalQuestion, at: Date): Promise<ArrivalHourView> {
    await this.publishAcceptedTime(tx, each, lead, arrivesAt);
    const over = [
      arrivalTimeAskedKey(lead.confirmationId, arrivesAt),
      arrivalTimeRefusedKey(each.caseRef),
      callBackKey(callBackIdOf(lead)),
    ];
    await this.outbox.add(
      tx,
      over.map((key) => attentionCleared(key, at)),
    );
    return { arrivesAt: arrivesAt.toISOString(), state: 'accepted' };
  }

  /** Records a refusal, which needs no call-back. The authority must plan another time or find another partner. */
  private async refuse(tx: Tx, { each, lead, arrivesAt }: ArrivalQuestion, at: Date): Promise<ArrivalHourView> {
    await storeArrivalTimeAnswer(tx, each.caseRef, { refused: true, confirmationId: lead.confirmationId, ...NO_LIAISON });
    if (lead.acceptedArrivalAt !== null) await this.publishAcceptedTime(tx, each, lead, null);
    await this.outbox.add(tx, [
      attentionCleared(arrivalTimeAskedKey(lead.confirmationId, arrivesAt), at),
      attentionCleared(callBackKey(callBackIdOf(lead)), at),
      attentionRaised(
        {
          code: 'AL-27',
          severity: 'high',
          dedupeKey: arrivalTimeRefusedKey(each.caseRef),
          caseRef: each.caseRef,
          authority: each.authority,
          country: each.need.country,
          audience: [{ role: 'officer', organisation: each.authority }],
          reasons: ['hour-refused'],
        },
        at,
      ),
    ]);
    return { arrivesAt: arrivesAt.toISOString(), state: 'refused' };
  }

  /** Publishes the confirmation again, because intake reads the accepted arrival time from it. */
  private async publishAcceptedTime(tx: Tx, { caseRef }: SupportCase, lead: ConfirmationRow, arrivesAt: Date | null): Promise<void> {
    await setAcceptedArrivalTime(tx, lead.confirmationId, arrivesAt);
    const acceptedArrivalAt = arrivesAt?.toISOString() ?? null;
    await this.outbox.add(tx, [
      supportConfirmed({ ...lead, acceptedArrivalAt, version: lead.version + 1, caseRef, validUntil: new Date(lead.validUntil) }),
    ]);
  }
}

const leadOf = ({ confirmations }: SupportCase): ConfirmationRow | undefined => confirmations.find(isLeading);

function arrivalTimeAlert({ each, lead, arrivesAt }: ArrivalQuestion, at: Date): object {
  return attentionRaised(
    {
      code: 'AL-27',
      severity: 'warning',
      dedupeKey: arrivalTimeAskedKey(lead.confirmationId, arrivesAt),
      caseRef: each.caseRef,
      authority: each.authority,
      country: each.need.country,
      // The audience includes the authority, because the person cannot depart without the partner's reply, and a missing reply must
      // escalate to the authority's senior officers.
      audience: [...partnerAudienceIn(each, lead.organisation), { role: 'officer', organisation: each.authority }],
      reasons: ['new-hour'],
    },
    at,
  );
}

/** With equal timestamps, a change counts as later than the first planned time. */
const isLater = (change: ReturnHourChanged, than: ReturnHourChanged): boolean =>
  change.at > than.at || (change.at === than.at && than.first === true && change.first !== true);
