import { Injectable } from '@nestjs/common';
import { ArrivalConfirmed, ArrivalMissed, messageOf } from '@safeguard/contracts';
import type { ReturnDeparted } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { asSystem, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, NotYours, Problem } from '@safeguard/platform';
import { CatalogueService } from '../catalogue/catalogue.service.js';
import { ConcernService } from '../follow-up/concern.service.js';
import { FollowUpService } from '../follow-up/follow-up.service.js';
import type { HandedOver, Led } from '../support-request/case-effects.js';
import { isLeading } from '../support-request/support-case.js';
import type { SupportCase } from '../support-request/support-case.js';
import { aloneKey, attentionCleared } from '../support-request/support-messages.js';
import { metAfterAll, missedAlarm, missedNoMore, worryAlarm } from './arrival-alarms.js';
import { arrivalDue, isStillNotMet, isTooEarly } from './arrival-due.js';
import type { ArrivalDto, ArrivalView } from './arrival.dto.js';
import {
  arrivalsBefore,
  callOffArrivals,
  expectArrivals,
  handOver,
  isLetGo,
  keepNotMet,
  lockArrival,
  markWarned,
  recordArrival,
  takeDueArrivals,
} from './arrival.queries.js';
import { isOfPartner, looksAfter } from './looks-after.js';
import { datedForRecord, isInFuture } from './report-hour.js';
import type { ArrivalBefore, ArrivalRow, Expected } from './arrival.queries.js';

const DUE_BATCH = 100;

/** Waits for people on their way, takes the partner's word that they came, and raises the alarm when nobody speaks (T-10). */
@Injectable()
export class ArrivalService {
  constructor(
    private readonly transactions: Transactions,
    private readonly catalogues: CatalogueService,
    private readonly followUps: FollowUpService,
    private readonly concerns: ConcernService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Starts T-10 for each departure; the leading partner is who holds SV-23, if anybody does. A confirmed arrival stays, unless the person left after it. */
  async expect(tx: Tx, departures: readonly ReturnDeparted[], cases: ReadonlyMap<string, SupportCase>): Promise<void> {
    const said = new Map(departures.map((departure) => [departure.caseRef.toLowerCase(), departure]));
    const before = await arrivalsBefore(tx, [...said.keys()]);
    const notMet = before.flatMap((each) =>
      each.state === 'not-met' && isStillNotMet(each, said.get(each.caseRef)) ? [each.caseRef] : [],
    );
    const awaited = new Map(
      before.filter(({ state }) => state !== 'confirmed' && state !== 'called-off').map((each) => [each.caseRef, each]),
    );
    const rows = departures.map((departure) => {
      const caseRef = departure.caseRef.toLowerCase();
      const each = cases.get(caseRef);
      const lead = each?.confirmations.find(isLeading);
      const offer = each?.offers.find((asked) => asked.partnerId === lead?.partnerId);
      // Whoever stays until another leads does so after a diversion too: somebody must be there.
      const staying = lead === undefined ? awaited.get(caseRef) : undefined;
      const departedAt = new Date(departure.departedAt);
      const scheduled = departure.scheduledArrivalAt;
      return {
        caseRef,
        // A hand-over is a revision, and may have overtaken this message.
        authority: each !== undefined && each.revision > departure.revision ? each.authority : departure.authority,
        country: departure.destinationCountry ?? each?.need.country ?? null,
        partnerId: lead?.partnerId ?? staying?.partnerId ?? null,
        organisation: lead?.organisation ?? staying?.organisation ?? null,
        byLiaison: offer?.byLiaison ?? staying?.byLiaison ?? false,
        departedAt: departure.departedAt,
        scheduledArrivalAt: scheduled ?? null,
        outside: departure.outside,
        // What is not known about the level asks for more visits, not fewer.
        moreFollowUps: departure.child || departure.level === null || ['high', 'critical'].includes(departure.level),
        monitoringDeclined: each?.need.monitoringDeclined ?? false,
        dueAt: arrivalDue(
          { departedAt, scheduledArrivalAt: scheduled === null ? null : new Date(scheduled) },
          notMet.includes(caseRef) ? 1 : 0,
          this.catalogues.catalogue.timers.arrival,
        ),
      };
    });
    const left = new Map(rows.map(({ caseRef, departedAt }) => [caseRef, new Date(departedAt)]));
    const arrived = before.filter(({ state }) => state === 'confirmed');
    const there = arrived.flatMap(({ caseRef, arrivedAt }) =>
      arrivedAt !== null && arrivedAt >= (left.get(caseRef) ?? arrivedAt) ? [caseRef] : [],
    );
    // What she said of visits while no departure stood reached no plan.
    const whoSays = (isNo: boolean): string[] => there.filter((caseRef) => cases.get(caseRef)?.need.monitoringDeclined === isNo);
    await this.followUps.decline(tx, whoSays(true));
    await this.followUps.goOn(tx, there);
    await this.followUps.resume(tx, whoSays(false));
    await this.followUps.setAside(
      tx,
      arrived.map(({ caseRef }) => caseRef).filter((caseRef) => !there.includes(caseRef)),
    );
    await expectArrivals(
      tx,
      rows.filter(({ caseRef }) => !there.includes(caseRef) && !notMet.includes(caseRef)),
    );
    await keepNotMet(
      tx,
      rows.filter(({ caseRef }) => notMet.includes(caseRef)),
    );
    // After a diversion T-10 begins anew: an alarm that somebody took on would swallow the next one, and nothing else would close it.
    const warned = before.filter(({ state }) => state === 'missed' || state === 'not-met');
    await this.outbox.add(
      tx,
      warned.flatMap(({ caseRef }) => missedNoMore(caseRef, this.clock.now(), notMet.includes(caseRef))),
    );
    await this.missAgain(tx, before, rows);
  }

  /** She had not been met when the wait was called off, for a death or an abort, and had been on the way after all. */
  private async missAgain(tx: Tx, before: readonly ArrivalBefore[], rows: readonly Expected[]): Promise<void> {
    const reported = new Map(before.filter(({ state }) => state === 'called-off').map((each) => [each.caseRef, each.reportedAt]));
    const missed = rows.filter(({ caseRef, departedAt }) => {
      const reportedAt = reported.get(caseRef) ?? null;
      return reportedAt !== null && reportedAt >= new Date(departedAt);
    });
    await keepNotMet(tx, missed);
    await this.outbox.add(
      tx,
      missed.map((row) => missedAlarm(row, 'notMet', ['not-met'], this.clock.now())),
    );
  }

  /** Whoever leads the cases now meets and visits their people; nobody else sees anything of them any longer. */
  handOver(tx: Tx, led: readonly Led[]): Promise<HandedOver[]> {
    return handOver(tx, led);
  }

  async callOff(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const at = this.clock.now();
    const warned = await callOffArrivals(tx, caseRefs);
    await this.followUps.stop(tx, caseRefs);
    await this.outbox.add(tx, [
      ...warned.flatMap(({ caseRef }) => missedNoMore(caseRef, at)),
      ...caseRefs.map((caseRef) => attentionCleared(aloneKey(caseRef), at)),
    ]);
  }

  /**
   * What the leading partner saw at arrival. 404 when the caller does not lead; `arrival-too-early`, `arrival-called-off`,
   * `arrival-confirmed` 409.
   */
  record(caller: Caller, caseRef: string, said: ArrivalDto): Promise<ArrivalView> {
    return this.transactions.answer(caller, async (tx) => {
      const now = this.clock.now();
      const arrival = await lockArrival(tx, caseRef.toLowerCase());
      const partnerId = arrival?.partnerId ?? null;
      const isOut = arrival?.state === 'called-off' && (await asSystem(tx, () => isLetGo(tx, arrival.caseRef)));
      if (arrival === undefined || partnerId === null || isOut || !looksAfter(caller, arrival)) {
        return this.hearWorry(tx, caller, caseRef, said, new NotYours('There is no arrival that you were asked to await.'));
      }
      const dto = datedForRecord(arrival, said, now);
      const refusal = arrivalRefusal(arrival, caller, dto, now);
      if (refusal !== null) return this.hearWorry(tx, caller, caseRef, dto, refusal);
      if (arrival.state === 'called-off') return this.recordUnawaited(tx, caller, { ...arrival, partnerId }, dto, now);
      // Met and not taken over: nobody looks after the person either.
      const isAlone = dto.condition === 'not-met' || dto.handoverAccepted === false;
      const isEarly = isTooEarly(arrival, new Date(dto.at));
      // A worry that is too early confirms nothing.
      if (isEarly && !isAlone && dto.condition === 'safe')
        throw new Problem('arrival-too-early', 409, 'By the journey on record the person cannot be there yet.');
      return isAlone || isEarly
        ? this.recordNotMet(tx, caller, { ...arrival, partnerId }, dto, now)
        : this.recordMet(tx, caller, { ...arrival, partnerId }, dto, now);
    });
  }

  /** A worry is never refused: it may have waited for a network while a colleague confirmed, or another partner took over. */
  private async hearWorry(tx: Tx, caller: Caller, caseRef: string, dto: ArrivalDto, refusal: Error): Promise<ArrivalView> {
    const { condition, handoverAccepted, told } = dto;
    const isLeftAlone = condition === 'safe' && handoverAccepted === false;
    if (condition !== 'concern' && !isLeftAlone) throw refusal;
    await this.concerns.raiseWithin(tx, caller, caseRef, { safety: 'unknown', ...(told !== undefined && { told }) });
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
    const messages: object[] = [
      messageOf(ArrivalConfirmed, { caseRef, version, partnerId, at: new Date(dto.at).toISOString(), condition, handoverAccepted: true }),
      ...(arrival.warned > 0 || arrival.state === 'not-met' ? missedNoMore(caseRef, now) : []),
    ];
    if (condition === 'concern') messages.push(worryAlarm(arrival, version, now));
    await this.outbox.add(tx, messages);
    await this.audit(tx, caller, caseRef, dto, now);
    return {
      caseRef,
      state: 'confirmed',
      condition: dto.condition,
      at: dto.at,
      followUps: planned.map((each) => each.toISOString().slice(0, 10)),
    };
  }

  /** Nobody came, or nobody took the person over: AL-17 at once and critical, whoever took on the silence before. It may still be confirmed later. */
  private async recordNotMet(tx: Tx, caller: Caller, arrival: WithPartner, dto: ArrivalDto, now: Date): Promise<ArrivalView> {
    const { caseRef } = arrival;
    const criticalAt = arrivalDue(arrival, 1, this.catalogues.catalogue.timers.arrival);
    const isCritical = criticalAt <= now || arrival.warned === 2;
    const recordedFor = dto.told ?? null;
    const ifMet = dto.handoverAccepted === false ? 'handover-refused' : 'met-too-early';
    const reason = dto.condition === 'not-met' ? 'not-met' : ifMet;
    await recordArrival(tx, caseRef, {
      state: 'not-met',
      condition: 'not-met',
      arrivedAt: null,
      recordedBy: caller.userId,
      recordedFor,
      reportedAt: now,
      dueAt: isCritical ? null : criticalAt,
      warned: isCritical ? 2 : 1,
    });
    await this.outbox.add(tx, [
      ...(await this.unconfirmed(tx, arrival, reason === 'handover-refused' ? reason : 'not-met', dto, now)),
      missedAlarm(arrival, 'notMet', [reason], now),
    ]);
    await this.audit(tx, caller, caseRef, dto, now);
    return { caseRef, state: 'not-met', condition: 'not-met', at: dto.at, followUps: [] };
  }

  /** Authority or partner is wrong about where she is. No arrival goes on record; she and her family are halted until it is known which. */
  private async recordUnawaited(tx: Tx, caller: Caller, arrival: WithPartner, dto: ArrivalDto, now: Date): Promise<ArrivalView> {
    const { caseRef, departedAt } = arrival;
    await this.outbox.add(tx, [...(await this.unconfirmed(tx, arrival, 'met-unawaited', dto, now)), metAfterAll(arrival, departedAt, now)]);
    await recordAudit(
      tx,
      { action: 'arrival.record', caller, subject: caseRef, detail: { condition: dto.condition, outcome: 'arrival-called-off' } },
      now,
    );
    return { caseRef, state: 'called-off', condition: dto.condition, at: dto.at, followUps: [] };
  }

  /** Counts a report that confirms no arrival; answers its message for the file, and the alarm for a worry in it. */
  private async unconfirmed(
    tx: Tx,
    arrival: WithPartner,
    cause: ArrivalMissed['cause'],
    { condition, at }: ArrivalDto,
    now: Date,
  ): Promise<object[]> {
    const { caseRef, partnerId } = arrival;
    const version = await this.followUps.countEvent(tx, caseRef, { isDanger: condition === 'concern' || cause === 'met-unawaited' });
    const report = { caseRef, version, partnerId, at: new Date(at).toISOString(), cause };
    return condition === 'concern'
      ? [messageOf(ArrivalMissed, { ...report, condition }), worryAlarm(arrival, version, now)]
      : [messageOf(ArrivalMissed, report)];
  }

  /** T-10: nobody has spoken. High after the first, critical after the second time; returns how many were due. */
  async raiseDue(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const due = await takeDueArrivals(tx, at, DUE_BATCH);
      const messages: object[] = [];
      for (const arrival of due) {
        const criticalAt = arrivalDue(arrival, 1, this.catalogues.catalogue.timers.arrival);
        const isCritical = arrival.warned > 0 || criticalAt <= at;
        await markWarned(
          tx,
          arrival.caseRef,
          arrival.state === 'expected' ? 'missed' : arrival.state,
          isCritical ? 2 : 1,
          isCritical ? null : criticalAt,
        );
        if (arrival.state === 'expected' && arrival.partnerId !== null) {
          const { caseRef, partnerId } = arrival;
          const version = await this.followUps.countEvent(tx, caseRef, { isDanger: false });
          messages.push(messageOf(ArrivalMissed, { caseRef, version, partnerId, at: at.toISOString(), cause: 'no-answer' }));
        }
        messages.push(
          missedAlarm(arrival, isCritical ? 'critical' : 'high', [arrival.partnerId === null ? 'no-lead-partner' : 'T-10'], at),
        );
      }
      await this.outbox.add(tx, messages);
      return due.length;
    });
  }

  private audit(tx: Tx, caller: Caller, caseRef: string, dto: ArrivalDto, at: Date): Promise<void> {
    return recordAudit(tx, { action: 'arrival.record', caller, subject: caseRef, detail: { condition: dto.condition } }, at);
  }
}

type WithPartner = ArrivalRow & { readonly partnerId: string };

/** Why this cannot be a report about the arrival on record; null: it can. */
function arrivalRefusal(arrival: ArrivalRow, caller: Caller, dto: ArrivalDto, now: Date): Error | null {
  if (arrival.state === 'confirmed') return new Problem('arrival-confirmed', 409, 'This arrival is confirmed already.');
  const at = new Date(dto.at);
  if (isInFuture(at, now)) return new FieldProblems([{ pointer: '#/at', rule: 'not-in-future', detail: 'must not lie in the future' }]);
  if (at < arrival.departedAt)
    return new FieldProblems([{ pointer: '#/at', rule: 'after-departure', detail: 'must not lie before the departure' }]);
  if (arrival.byLiaison && !isOfPartner(caller, arrival) && dto.told === undefined)
    return new FieldProblems([{ pointer: '#/told', rule: 'on-behalf', detail: 'says who of the partner told it, and how' }]);
  if (arrival.state === 'called-off' && dto.condition === 'not-met')
    return new Problem('arrival-called-off', 409, 'The person is not on the way any more.');
  return null;
}
