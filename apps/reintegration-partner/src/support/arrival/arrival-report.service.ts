import { Injectable } from '@nestjs/common';
import { ArrivalConfirmed, ArrivalMissed, dayOf, messageOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, NotFoundOrDenied, Problem } from '@safeguard/platform';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { ConcernService } from '../follow-up/concern.service.js';
import { FollowUpPlanService } from '../follow-up/follow-up-plan.service.js';
import { checkSafetyMeasures } from '../safety-measures/safety-measures.service.js';
import { contradictionAlarm, unexpectedArrivalAlarm, missedAlarm, clearMissedAlarms, concernAlarm } from './arrival-alarms.js';
import { arrivalDue, dueAgain, isTooEarly } from './arrival-due.js';
import type { ArrivalDto, ArrivalView } from './arrival.dto.js';
import {
  lockCaseKey,
  isArrivalPartnerExcluded,
  lockArrival,
  recordArrival,
  recordNobodyCame,
  recordRefusedHandover,
} from './arrival.queries.js';
import type { ArrivalRow } from './arrival.queries.js';
import { isPartnerStaff, mayReportFor } from './reporting-rights.js';
import { datedForRecord, isContradicted, isInFuture } from './report-time.js';

/** Records a partner's report that a person arrived, or did not. */
@Injectable()
export class ArrivalReportService {
  constructor(
    private readonly transactions: Transactions,
    private readonly catalogues: CatalogueService,
    private readonly followUps: FollowUpPlanService,
    private readonly concerns: ConcernService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Records what the lead partner saw at the arrival. Throws 404 if the caller is not the lead partner, or `arrival-too-early`,
   * `arrival-called-off` or `arrival-confirmed` (409).
   */
  record(caller: Caller, caseRef: string, sent: ArrivalDto): Promise<ArrivalView> {
    const normalised = concernIfSomebodyMissing(sent);
    return this.transactions.answer(caller, async (tx) => {
      await asSystem(tx, () => lockCaseKey(tx, caseRef));
      const arrival = await lockArrival(tx, caseRef.toLowerCase());
      const now = this.clock.now();
      const partnerId = arrival?.partnerId ?? null;
      const isExcluded = arrival?.state === 'called-off' && (await asSystem(tx, () => isArrivalPartnerExcluded(tx, arrival.caseRef)));
      if (arrival === undefined || partnerId === null || isExcluded || !mayReportFor(caller, arrival)) {
        return this.recordConcernOrRefuse(
          tx,
          caller,
          caseRef,
          normalised,
          new NotFoundOrDenied('Your organisation is not expecting an arrival for this case.'),
        );
      }
      const dto = withHandover(arrival, datedForRecord(arrival, normalised, now));
      if (dto.condition === 'not-met' && isContradicted(arrival.arrivedAt, new Date(dto.at)))
        return this.contradict(tx, caller, arrival, dto, now);
      const refusal = arrivalRefusal(arrival, caller, dto, now);
      if (refusal !== null) return this.recordConcernOrRefuse(tx, caller, caseRef, dto, refusal);
      if (arrival.state === 'called-off') return this.recordUnexpected(tx, caller, { ...arrival, partnerId }, dto, now);
      // The person is also without care if they were met but the handover was refused.
      const isAlone = dto.condition === 'not-met' || dto.handoverAccepted === false;
      const isEarly = isTooEarly(arrival, new Date(dto.at));
      // A concern that is dated too early is recorded, but does not confirm the arrival.
      if (isEarly && !isAlone && dto.condition === 'safe')
        throw new Problem('arrival-too-early', 409, 'The recorded journey has not arrived yet. Check the arrival time.');
      return isAlone || isEarly
        ? this.recordNotMet(tx, caller, { ...arrival, partnerId }, dto, now)
        : this.recordMet(tx, caller, { ...arrival, partnerId }, dto, now);
    });
  }

  /**
   * Records the report if it is a concern, and otherwise throws `refusal`. A concern may have been queued offline while a colleague
   * confirmed the arrival, or another partner took over.
   */
  private async recordConcernOrRefuse(tx: Tx, caller: Caller, caseRef: string, dto: ArrivalDto, refusal: Error): Promise<ArrivalView> {
    const { condition, handoverAccepted, told } = dto;
    const isLeftAlone = condition === 'safe' && handoverAccepted === false;
    if (condition !== 'concern' && !isLeftAlone) throw refusal;
    await this.concerns.raiseWithin(tx, caller, caseRef, { safety: 'unknown', ...(told !== undefined && { told }) }, missingIn(dto));
    return { caseRef: caseRef.toLowerCase(), state: 'concern-raised', condition, at: this.clock.now().toISOString(), followUps: [] };
  }

  private async recordMet(tx: Tx, caller: Caller, arrival: WithPartner, dto: ArrivalDto, now: Date): Promise<ArrivalView> {
    const { caseRef, partnerId } = arrival;
    await recordArrival(tx, caseRef, {
      state: 'confirmed',
      condition: dto.condition,
      arrivedAt: dto.at,
      recordedBy: caller.userId,
      recordedFor: dto.told ?? null,
      reportedAt: now,
      dueAt: null,
      warned: arrival.warned,
    });
    const planned = await asSystem(tx, () => this.followUps.plan(tx, { ...arrival, arrivedAt: new Date(dto.at) }));
    const version = await this.followUps.countEvent(tx, caseRef, { isDanger: dto.condition === 'concern' });
    const condition = dto.condition === 'concern' ? 'concern' : 'safe';
    const { reported, alerts } = await checkSafetyMeasures(tx, arrival, dto, version, now);
    const found = { condition, handoverAccepted: true, ...missingIn(dto), ...reported } as const;
    const messages: object[] = [
      messageOf(ArrivalConfirmed, { caseRef, version, partnerId, at: new Date(dto.at).toISOString(), ...found }),
      ...(arrival.warned > 0 || arrival.state === 'not-met' ? clearMissedAlarms(caseRef, now) : []),
      ...alerts,
    ];
    if (isContradicted(new Date(dto.at), arrival.notMetAt)) messages.push(contradictionAlarm(arrival, version, now));
    if (condition === 'concern') messages.push(concernAlarm(arrival, version, now, dto.somebodyMissing));
    await this.outbox.add(tx, messages);
    await this.audit(tx, caller, caseRef, dto, now);
    return {
      caseRef,
      state: 'confirmed',
      condition: dto.condition,
      at: dto.at,
      followUps: planned.map(dayOf),
    };
  }

  /**
   * Records that nobody came or the handover was refused. Raises a critical AL-17 at once, even if an earlier alert was acknowledged. The
   * arrival may still be confirmed later.
   */
  private async recordNotMet(tx: Tx, caller: Caller, arrival: WithPartner, dto: ArrivalDto, now: Date): Promise<ArrivalView> {
    const { caseRef } = arrival;
    const criticalAt = arrivalDue(arrival, 1, this.catalogues.catalogue.timers.arrival);
    const isCritical = criticalAt <= now || arrival.warned === 2;
    const recordedFor = dto.told ?? null;
    const ifMet = dto.handoverAccepted === false ? 'handover-refused' : 'met-too-early';
    const reason = dto.condition === 'not-met' ? 'not-met' : ifMet;
    // A resent report does not count as newer, because its time is before the time at which it was first received.
    const isNewer = arrival.reportedAt !== null && arrival.reportedAt < new Date(dto.at);
    await recordArrival(tx, caseRef, {
      state: 'not-met',
      condition: 'not-met',
      arrivedAt: null,
      recordedBy: caller.userId,
      recordedFor,
      reportedAt: now,
      dueAt: isCritical ? dueAgain(arrival, now) : criticalAt,
      warned: isCritical ? 2 : 1,
    });
    if (reason === 'not-met') await recordNobodyCame(tx, caseRef, new Date(dto.at), now);
    if (reason === 'handover-refused') await recordRefusedHandover(tx, caseRef, new Date(dto.at), now);
    await this.outbox.add(tx, [
      ...(await this.unconfirmedMessages(tx, arrival, reason === 'handover-refused' ? reason : 'not-met', dto, now)),
      missedAlarm(arrival, reason, [reason], now, { callsAgain: isNewer }),
    ]);
    await this.audit(tx, caller, caseRef, dto, now);
    return { caseRef, state: 'not-met', condition: 'not-met', at: dto.at, followUps: [] };
  }

  /** Handles a report that contradicts the confirmed arrival. The alarm must not depend on which of the two reports was received first. */
  private async contradict(tx: Tx, caller: Caller, arrival: ArrivalRow, dto: ArrivalDto, now: Date): Promise<ArrivalView> {
    const { caseRef, version, notMetAt } = arrival;
    const at = new Date(dto.at);
    await recordNobodyCame(tx, caseRef, at, now);
    await this.outbox.add(tx, [contradictionAlarm(arrival, version, now, { callsAgain: notMetAt !== null && notMetAt < at })]);
    await this.audit(tx, caller, caseRef, dto, now);
    return { caseRef, state: 'confirmed', condition: dto.condition, at: dto.at, followUps: [] };
  }

  /**
   * Handles an unexpected meeting: either the authority or the partner is wrong about where the person is. No arrival is recorded, and the
   * returns of the person and their family are held until this is resolved.
   */
  private async recordUnexpected(tx: Tx, caller: Caller, arrival: WithPartner, dto: ArrivalDto, now: Date): Promise<ArrivalView> {
    const { caseRef, departedAt } = arrival;
    await this.outbox.add(tx, [
      ...(await this.unconfirmedMessages(tx, arrival, 'met-unawaited', dto, now)),
      unexpectedArrivalAlarm(arrival, departedAt, now),
    ]);
    await recordAudit(
      tx,
      { action: 'arrival.record', caller, subject: caseRef, detail: { condition: dto.condition, outcome: 'arrival-called-off' } },
      now,
    );
    return { caseRef, state: 'called-off', condition: dto.condition, at: dto.at, followUps: [] };
  }

  /** Counts a report that confirms no arrival. Returns its message for the case history, and an alarm if it contains a concern. */
  private async unconfirmedMessages(
    tx: Tx,
    arrival: WithPartner,
    cause: ArrivalMissed['cause'],
    dto: ArrivalDto,
    now: Date,
  ): Promise<object[]> {
    const { condition, at } = dto;
    const { caseRef, partnerId } = arrival;
    const version = await this.followUps.countEvent(tx, caseRef, { isDanger: condition === 'concern' || cause === 'met-unawaited' });
    const report = { caseRef, version, partnerId, at: new Date(at).toISOString(), cause };
    return condition === 'concern'
      ? [messageOf(ArrivalMissed, { ...report, condition, ...missingIn(dto) }), concernAlarm(arrival, version, now, dto.somebodyMissing)]
      : [messageOf(ArrivalMissed, report)];
  }

  private audit(tx: Tx, caller: Caller, caseRef: string, dto: ArrivalDto, at: Date): Promise<void> {
    return recordAudit(tx, { action: 'arrival.record', caller, subject: caseRef, detail: { condition: dto.condition } }, at);
  }
}

type WithPartner = ArrivalRow & { readonly partnerId: string };

/** An arrival with someone missing is a concern, however well the others are. */
const concernIfSomebodyMissing = ({ condition, ...rest }: ArrivalDto): ArrivalDto => ({
  ...rest,
  condition: condition === 'safe' && rest.somebodyMissing === true ? 'concern' : condition,
});

/** Keeps a refused handover marked as refused when a concern does not mention the handover. */
function withHandover({ handoverRefusedAt, departedAt }: ArrivalRow, dto: ArrivalDto): ArrivalDto {
  const { handoverAccepted, ...rest } = dto;
  const wasRefused = handoverRefusedAt !== null && handoverRefusedAt >= departedAt && handoverRefusedAt <= new Date(dto.at);
  return wasRefused && dto.condition === 'concern' ? { ...rest, handoverAccepted: handoverAccepted ?? false } : dto;
}

const missingIn = ({ somebodyMissing }: ArrivalDto) => (somebodyMissing === true ? { somebodyMissing } : {});

/** Returns why the report cannot apply to the recorded arrival, or null if it can. */
function arrivalRefusal(arrival: ArrivalRow, caller: Caller, dto: ArrivalDto, now: Date): Error | null {
  if (arrival.state === 'confirmed')
    return new Problem(
      'arrival-confirmed',
      409,
      'This arrival is already confirmed. Retract it, or report a concern if something is wrong.',
    );
  const at = new Date(dto.at);
  if (isInFuture(at, now)) return invalidField('#/at', 'not-in-future', 'must not be in the future');
  if (at < arrival.departedAt) return invalidField('#/at', 'after-departure', 'must not be before the departure');
  if (arrival.byLiaison && !isPartnerStaff(caller, arrival) && dto.told === undefined)
    return invalidField('#/told', 'on-behalf', 'must say who at the partner reported it, and how');
  if (arrival.state === 'called-off' && dto.condition === 'not-met')
    return new Problem('arrival-called-off', 409, 'The journey was cancelled, so no arrival is expected.');
  const wouldConfirm = arrival.state !== 'called-off' && dto.condition !== 'not-met' && dto.handoverAccepted !== false;
  if (wouldConfirm && arrival.handoverRefusedAt !== null && at < arrival.handoverRefusedAt)
    return invalidField('#/at', 'after-refused-handover', 'must not be before the handover that was refused');
  return null;
}
