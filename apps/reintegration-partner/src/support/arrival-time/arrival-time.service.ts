import { Injectable } from '@nestjs/common';
import type { ReturnHourChanged } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { OtherEyes, Outbox } from '@safeguard/messaging';
import { asSystem, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, Problem } from '@safeguard/platform';
import { recordAnswer } from '../confirmation/answer-record.service.js';
import { askedCase, caseOfRequest, neverAsked } from '../confirmation/requested-case.service.js';
import { answering } from '../confirmation/on-behalf.service.js';
import { newestOfEachCase } from '../return-event/newest-of-each-case.js';
import { requestPaused, SupportCaseService } from '../support-request/support-case.service.js';
import { isAskedByLiaison, isLeading } from '../support-request/support-case.js';
import type { ConfirmationRow, SupportCase } from '../support-request/support-case.js';
import {
  answersIn,
  attentionCleared,
  attentionRaised,
  callBackAwaited,
  callBackKey,
  hourAskedKey,
  hourRefusedKey,
  hourToldOf,
  supportConfirmed,
} from '../support-request/support-messages.js';
import type { ArrivalHourView, HourAnswerDto } from './arrival-time.dto.js';
import { conditionsOfOthers, isAnyNew, isAskedOf, isConditional } from './arrival-time.js';
import {
  acceptHour,
  forgetAnswer,
  forgetFirstHours,
  hoursToAsk,
  meetCases,
  noteAnswer,
  noteCallBack,
  noteConditionsOfOthers,
  noteHours,
  readHour,
  unacceptedHours,
  withConditionsOfOthers,
  withHourAhead,
} from './arrival-time.queries.js';
import type { NotedHour } from './arrival-time.queries.js';
import { BookedArrivalService } from './booked-arrival.service.js';

const hourOf = ({ confirmationId }: ConfirmationRow): string => hourToldOf(confirmationId);
const isOther = ({ arrivesAt, before }: NotedHour): boolean => before?.getTime() !== arrivesAt?.getTime();
const NOBODY = { toldTo: null, toldPerson: null };

/** An hour, and who is to be there. */
interface About {
  readonly each: SupportCase;
  readonly lead: ConfirmationRow;
  readonly arrivesAt: Date;
}

/**
 * A journey may move inside the travel window, and whoever is to wait at the other end says whether somebody will
 * (docs/concepts/follow-up.md):
 * the partner itself, or two liaisons for one without an account. Without its word nobody leaves for the new hour,
 * nor for the first one where its yes has conditions, or that of another partner has some about the hour.
 */
@Injectable()
export class ArrivalTimeService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: SupportCaseService,
    private readonly outbox: Outbox,
    private readonly booked: BookedArrivalService,
    private readonly eyes: OtherEyes,
    private readonly clock: Clock,
  ) {}

  /** What was accepted before is no word on the new hour; without a journey there is nothing to accept. */
  async ask(tx: Tx, changes: readonly ReturnHourChanged[]): Promise<void> {
    const newest = newestOfEachCase(changes, isLater);
    await meetCases(tx, newest);
    const cases = await this.cases.lock(
      tx,
      newest.map(({ caseRef }) => caseRef),
    );
    const at = this.clock.now();
    const noted = await noteHours(tx, newest);
    for (const { caseRef, before } of noted.filter(isOther)) {
      const each = cases.get(caseRef);
      if (each === undefined) continue;
      // Also of one that was asked, and whose days were moved since.
      const asked =
        before === null ? [] : each.confirmations.filter(({ lead }) => lead).map((of) => hourAskedKey(of.confirmationId, before));
      await this.outbox.add(
        tx,
        [hourRefusedKey(each.caseRef), ...asked].map((key) => attentionCleared(key, at)),
      );
      const lead = leadOf(each);
      if (lead === undefined) continue;
      // Of a promise from before conditions were told intake knows none, and the others of a family would not wait.
      if (lead.acceptedArrivalAt !== null || (before === null && isConditional(lead))) await this.promiseFor(tx, each, lead, null);
      await this.outbox.add(tx, [attentionCleared(callBackKey(hourOf(lead)), at)]);
    }
    await this.booked.share(
      tx,
      noted.map(({ caseRef }) => caseRef),
    );
    // Also for the same hour: it was moved away and back, or saved once more because nobody had been asked.
    if (noted.length > 0)
      await this.askLeads(
        tx,
        noted.map(({ caseRef }) => caseRef),
        at,
      );
  }

  /** After the departure a first hour cannot be answered: no alert waits for that. */
  async endFirstQuestions(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const keys = (await forgetFirstHours(tx, caseRefs)).flatMap(({ caseRef, confirmationId, arrivesAt }) => [
      hourAskedKey(confirmationId, arrivesAt),
      hourRefusedKey(caseRef),
      callBackKey(hourToldOf(confirmationId)),
    ]);
    await this.outbox.add(
      tx,
      keys.map((key) => attentionCleared(key, at)),
    );
  }

  /** Nobody travels while the approval is suspended, so no alert asks for an answer. Departure still needs one. */
  async suspendQuestions(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const hours = caseRefs.length === 0 ? [] : await unacceptedHours(tx, caseRefs);
    await this.outbox.add(
      tx,
      hours.map(({ confirmationId, arrivesAt }) => attentionCleared(hourAskedKey(confirmationId, arrivesAt), at)),
    );
  }

  /** Under the lock of the cases: a departure or a suspension had ended the question, and the journey may still be taken. */
  async askAgain(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const ahead = caseRefs.length === 0 ? [] : await withHourAhead(tx, caseRefs, at);
    if (ahead.length > 0) await this.askLeads(tx, ahead, at);
  }

  /** Whoever leads has not accepted the hour that is planned now. */
  async isOpen(tx: Tx, each: SupportCase): Promise<boolean> {
    const [lead, hour] = [leadOf(each), await readHour(tx, each.caseRef)];
    if (lead === undefined) return false;
    // Given before such conditions were passed on.
    if (isAnyNew(conditionsOfOthers(each.confirmations), lead.othersConditions)) return true;
    // An hour that was not heard of, being on its way or planned before first hours were told, meets no conditions.
    if (hour === undefined) return isAskedOf(lead, { first: true });
    return isAskedOf(lead, hour) && Date.parse(lead.acceptedArrivalAt ?? '') !== hour.arrivesAt.getTime();
  }

  /** Under the lock of the cases, after an hour was heard of or a promise has begun to count: asks whoever leads and owes an answer. */
  askLeads(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    return asSystem(tx, async () => {
      await this.passOnConditions(tx, caseRefs, at);
      const toAsk = await hoursToAsk(tx, caseRefs);
      if (toAsk.length === 0) return;
      const cases = await this.cases.read(
        tx,
        toAsk.map(({ caseRef }) => caseRef),
      );
      const questions = toAsk.flatMap(({ caseRef, arrivesAt, isAsked }) => {
        if (!isAsked) return [attentionCleared(hourRefusedKey(caseRef), at)];
        const each = cases.get(caseRef);
        const lead = each === undefined ? undefined : leadOf(each);
        return each === undefined || lead === undefined || each.paused ? [] : [hourAsked({ each, lead, arrivesAt }, at)];
      });
      await this.outbox.add(tx, questions);
    });
  }

  /** Whoever leads answers for the hour to the others too (docs/concepts/support.md); what it accepted before a condition came is void. */
  private async passOnConditions(tx: Tx, caseRefs: readonly string[], at: Date): Promise<void> {
    const concerned = await withConditionsOfOthers(tx, caseRefs);
    if (concerned.length === 0) return;
    for (const each of (await this.cases.read(tx, concerned)).values()) {
      const [lead, othersConditions] = [leadOf(each), conditionsOfOthers(each.confirmations)];
      if (lead === undefined || othersConditions.join() === (lead.othersConditions ?? []).join()) continue;
      await noteConditionsOfOthers(tx, lead.confirmationId, othersConditions);
      if (isAnyNew(othersConditions, lead.othersConditions)) await this.promiseFor(tx, each, { ...lead, othersConditions }, null);
      await forgetAnswer(tx, each.caseRef);
      await this.outbox.add(tx, [attentionCleared(hourRefusedKey(each.caseRef), at), attentionCleared(callBackKey(hourOf(lead)), at)]);
    }
  }

  /** `not-found` 404, `nothing-confirmed` 409 for a partner that does not lead; 422 when another hour is planned now, or none is asked, or a condition was not read. */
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
      const hour = await asSystem(tx, () => readHour(tx, each.caseRef));
      if (hour?.arrivesAt.getTime() !== Date.parse(arrivesAt) || !isAskedOf(lead, hour) || (hour.first && each.phase === 'departed')) {
        throw new FieldProblems([{ pointer: '#/arrivesAt', rule: 'hour-planned', detail: 'must be the currently planned arrival time' }]);
      }
      if (answer === 'accepted' && isAnyNew(lead.othersConditions, othersConditions)) {
        throw new FieldProblems([{ pointer: '#/othersConditions', rule: 'conditions-read', detail: 'must be the current conditions' }]);
      }
      // A yes that knows nothing of the no may be older than it.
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
        return onBehalf === undefined ? this.acceptItself(tx, about, at) : this.awaitCallBack(tx, caller, about, at);
      });
    });
  }

  /** `not-found` 404, `not-awaiting-call-back` 409, `second-person` 409 for whoever was told the first time. */
  async callBack(caller: Caller, requestId: string): Promise<ArrivalHourView> {
    // Asked before: no case stays locked while others think.
    const first = await this.transactions.run(caller, async (tx) => {
      const each = await caseOfRequest(tx, this.cases, requestId);
      return each === undefined ? undefined : asSystem(tx, () => readHour(tx, each.caseRef));
    });
    const toldTo = first?.toldTo ?? null;
    const isSecond = toldTo === null || (await this.eyes.areTwo({ userId: toldTo, person: first?.toldPerson ?? null }, caller));
    return this.transactions.answer(caller, async (tx) => {
      const each = await caseOfRequest(tx, this.cases, requestId);
      const lead = each === undefined ? undefined : leadOf(each);
      if (each === undefined || lead === undefined || !isAskedByLiaison(each, lead.partnerId)) throw neverAsked();
      const at = this.clock.now();
      const hour = await asSystem(tx, () => readHour(tx, each.caseRef));
      if (hour === undefined || hour.toldTo === null || hour.confirmationId !== lead.confirmationId)
        throw new Problem('not-awaiting-call-back', 409, 'No answer about the arrival time is waiting for a call-back.');
      // Another hour may have been planned meanwhile, and somebody else been told of that.
      if (!isSecond || hour.toldTo !== toldTo || hour.arrivesAt.getTime() !== first?.arrivesAt.getTime())
        throw new Problem('second-person', 409, 'A different liaison must make the call-back.');
      const { arrivesAt } = hour;
      await recordAnswer(tx, caller, 'support-request.call-back', each, { arrivesAt: arrivesAt.toISOString() }, at);
      return asSystem(tx, async () => {
        await noteCallBack(tx, each.caseRef, caller.userId);
        return this.accept(tx, { each, lead, arrivesAt }, at);
      });
    });
  }

  private async awaitCallBack(tx: Tx, caller: Caller, { each, lead, arrivesAt }: About, at: Date): Promise<ArrivalHourView> {
    const { confirmationId } = lead;
    await noteAnswer(tx, each.caseRef, { refused: false, confirmationId, toldTo: caller.userId, toldPerson: caller.person ?? null });
    const awaited = callBackAwaited({ confirmationId: hourOf(lead), reaffirmBy: null }, each.need.country, at);
    await this.outbox.add(tx, [attentionCleared(hourRefusedKey(each.caseRef), at), awaited]);
    return { arrivesAt: arrivesAt.toISOString(), state: 'awaiting-call-back' };
  }

  private async acceptItself(tx: Tx, about: About, at: Date): Promise<ArrivalHourView> {
    await noteAnswer(tx, about.each.caseRef, { refused: false, confirmationId: about.lead.confirmationId, ...NOBODY });
    return this.accept(tx, about, at);
  }

  private async accept(tx: Tx, { each, lead, arrivesAt }: About, at: Date): Promise<ArrivalHourView> {
    await this.promiseFor(tx, each, lead, arrivesAt);
    const over = [hourAskedKey(lead.confirmationId, arrivesAt), hourRefusedKey(each.caseRef), callBackKey(hourOf(lead))];
    await this.outbox.add(
      tx,
      over.map((key) => attentionCleared(key, at)),
    );
    return { arrivesAt: arrivesAt.toISOString(), state: 'accepted' };
  }

  /** The authority plans another hour, or another partner; a no needs no call-back. */
  private async refuse(tx: Tx, { each, lead, arrivesAt }: About, at: Date): Promise<ArrivalHourView> {
    await noteAnswer(tx, each.caseRef, { refused: true, confirmationId: lead.confirmationId, ...NOBODY });
    if (lead.acceptedArrivalAt !== null) await this.promiseFor(tx, each, lead, null);
    await this.outbox.add(tx, [
      attentionCleared(hourAskedKey(lead.confirmationId, arrivesAt), at),
      attentionCleared(callBackKey(hourOf(lead)), at),
      attentionRaised(
        {
          code: 'AL-27',
          severity: 'high',
          dedupeKey: hourRefusedKey(each.caseRef),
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

  /** Intake reads with the promise for which hour it stands. */
  private async promiseFor(tx: Tx, { caseRef }: SupportCase, lead: ConfirmationRow, arrivesAt: Date | null): Promise<void> {
    await acceptHour(tx, lead.confirmationId, arrivesAt);
    const acceptedArrivalAt = arrivesAt?.toISOString() ?? null;
    await this.outbox.add(tx, [
      supportConfirmed({ ...lead, acceptedArrivalAt, version: lead.version + 1, caseRef, validUntil: new Date(lead.validUntil) }),
    ]);
  }
}

const leadOf = ({ confirmations }: SupportCase): ConfirmationRow | undefined => confirmations.find(isLeading);

function hourAsked({ each, lead, arrivesAt }: About, at: Date): object {
  return attentionRaised(
    {
      code: 'AL-27',
      severity: 'warning',
      dedupeKey: hourAskedKey(lead.confirmationId, arrivesAt),
      caseRef: each.caseRef,
      authority: each.authority,
      country: each.need.country,
      // The authority too: without an answer nobody leaves, and whoever is above its officers is told when nobody speaks.
      audience: [...answersIn(each, lead.organisation), { role: 'officer', organisation: each.authority }],
      reasons: ['new-hour'],
    },
    at,
  );
}

/** Of the same moment, a change is later than the first hour. */
const isLater = (change: ReturnHourChanged, than: ReturnHourChanged): boolean =>
  change.at > than.at || (change.at === than.at && than.first === true && change.first !== true);
