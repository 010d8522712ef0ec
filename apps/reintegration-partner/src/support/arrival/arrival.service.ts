import { Injectable } from '@nestjs/common';
import { ArrivalMissed, messageOf } from '@safeguard/contracts';
import type { ReturnDeparted } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { FollowUpPlanService } from '../follow-up/follow-up-plan.service.js';
import type { HandedOver, Led } from '../support-request/case-effects.js';
import { aloneAlarm } from '../support-request/no-lead-alert.js';
import { isLeading } from '../support-request/support-case.js';
import type { SupportCase } from '../support-request/support-case.js';
import { aloneKey, attentionCleared } from '../support-request/support-messages.js';
import { missedAlarm, missedNoMore } from './arrival-alarms.js';
import { arrivalDue, dueAgain, isStillNotMet } from './arrival-due.js';
import { arrivalsBefore, callOffArrivals, expectArrivals, handOver, keepNotMet, markWarned, takeDueArrivals } from './arrival.queries.js';
import type { ArrivalBefore, Expected } from './arrival.queries.js';

const DUE_BATCH = 100;

/** Waits for people on their way, and raises the alarm when nobody speaks (T-10). */
@Injectable()
export class ArrivalService {
  constructor(
    private readonly transactions: Transactions,
    private readonly catalogues: CatalogueService,
    private readonly followUps: FollowUpPlanService,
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
    await this.followUps.goOn(tx, there);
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
    // What was kept of the record names the partner of before: while no departure stood, another may have taken the lead, or it had to let go.
    const partnerBefore = new Map(before.map(({ caseRef, partnerId }) => [caseRef, partnerId]));
    await handOver(
      tx,
      rows.filter(({ caseRef, partnerId }) => partnerId !== null && partnerBefore.has(caseRef)),
    );
    const alone = rows.filter(
      ({ caseRef, partnerId }) => partnerId === null && partnerBefore.get(caseRef) === null && there.includes(caseRef),
    );
    await this.outbox.add(
      tx,
      alone.map((row) => aloneAlarm(row, this.clock.now())),
    );
  }

  /** She had not been met when the wait was called off, for a death or an abort, and had been on the way after all. */
  private async missAgain(tx: Tx, before: readonly ArrivalBefore[], rows: readonly Expected[]): Promise<void> {
    const reported = new Map(before.filter(({ state }) => state === 'called-off').map((each) => [each.caseRef, each.reportedAt]));
    const missed = rows.flatMap((row) => {
      const reportedAt = reported.get(row.caseRef) ?? null;
      return reportedAt !== null && reportedAt >= new Date(row.departedAt) ? [{ ...row, reportedAt }] : [];
    });
    await keepNotMet(tx, missed);
    await this.outbox.add(
      tx,
      missed.map((row) => missedAlarm(row, 'not-met', ['not-met'], this.clock.now())),
    );
  }

  /** Whoever leads the cases now meets and visits their people; nobody else sees anything of them any longer. */
  handOver(tx: Tx, led: readonly Led[]): Promise<HandedOver[]> {
    return handOver(tx, led);
  }

  async callOff(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    // For their locks: an alarm that is being raised has to be seen, and to be older than its end.
    await arrivalsBefore(tx, caseRefs);
    const at = this.clock.now();
    const warned = await callOffArrivals(tx, caseRefs);
    await this.followUps.stop(tx, caseRefs);
    await this.outbox.add(tx, [
      ...warned.flatMap(({ caseRef }) => missedNoMore(caseRef, at)),
      ...caseRefs.map((caseRef) => attentionCleared(aloneKey(caseRef), at)),
    ]);
  }

  /** T-10: nobody has spoken. High after the first, critical after the second time and then weekly; returns how many were due. */
  async raiseDue(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const due = await portions.take(DUE_BATCH, (portion) => takeDueArrivals(tx, this.clock.now(), portion));
      // Under their locks: an alarm that is dated before the end of the last one is dropped.
      const at = this.clock.now();
      const messages: object[] = [];
      for (const arrival of due) {
        const criticalAt = arrivalDue(arrival, 1, this.catalogues.catalogue.timers.arrival);
        const isCritical = arrival.warned > 0 || criticalAt <= at;
        await markWarned(
          tx,
          arrival.caseRef,
          arrival.state === 'expected' ? 'missed' : arrival.state,
          isCritical ? 2 : 1,
          isCritical ? dueAgain(arrival, at) : criticalAt,
        );
        if (arrival.state === 'expected' && arrival.partnerId !== null) {
          const { caseRef, partnerId } = arrival;
          const version = await this.followUps.countEvent(tx, caseRef, { isDanger: false });
          messages.push(messageOf(ArrivalMissed, { caseRef, version, partnerId, at: at.toISOString(), cause: 'no-answer' }));
        }
        const reason = arrival.partnerId === null ? 'no-lead-partner' : 'T-10';
        messages.push(missedAlarm(arrival, isCritical ? 'critical' : 'high', [reason], at, { callsAgain: arrival.warned === 2 }));
      }
      await this.outbox.add(tx, messages);
      return due.length;
    });
  }
}
