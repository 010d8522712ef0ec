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
import type { LeadChange, LeadAssignment } from '../support-request/case-effects.js';
import { noLeadAlarm } from '../support-request/no-lead-alert.js';
import { isLeading } from '../support-request/support-case.js';
import type { SupportCase } from '../support-request/support-case.js';
import { noLeadKey, attentionCleared } from '../support-request/support-messages.js';
import { missedAlarm, clearMissedAlarms } from './arrival-alarms.js';
import { arrivalDue, dueAgain, isStillNotMet } from './arrival-due.js';
import {
  arrivalsBefore,
  callOffArrivals,
  expectArrivals,
  reassignLead,
  keepNotMet,
  markWarned,
  takeDueArrivals,
} from './arrival.queries.js';
import type { ArrivalBefore, ExpectedArrival } from './arrival.queries.js';

const DUE_BATCH = 100;

/** Tracks expected arrivals, and raises an alarm if none is reported in time (T-10). */
@Injectable()
export class ArrivalService {
  constructor(
    private readonly transactions: Transactions,
    private readonly catalogues: CatalogueService,
    private readonly followUps: FollowUpPlanService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Starts the arrival deadline (T-10) for each departure. The lead partner is the provider of case management (SV-23), if there is one. A
   * confirmed arrival is kept, unless the person departed again after it.
   */
  async expect(tx: Tx, departures: readonly ReturnDeparted[], cases: ReadonlyMap<string, SupportCase>): Promise<void> {
    const departureOf = new Map(departures.map((departure) => [departure.caseRef.toLowerCase(), departure]));
    const before = await arrivalsBefore(tx, [...departureOf.keys()]);
    const notMet = before.flatMap((each) =>
      each.state === 'not-met' && isStillNotMet(each, departureOf.get(each.caseRef)) ? [each.caseRef] : [],
    );
    const awaited = new Map(
      before.filter(({ state }) => state !== 'confirmed' && state !== 'called-off').map((each) => [each.caseRef, each]),
    );
    const rows = departures.map((departure) => {
      const caseRef = departure.caseRef.toLowerCase();
      const each = cases.get(caseRef);
      const lead = each?.confirmations.find(isLeading);
      const offer = each?.offers.find((asked) => asked.partnerId === lead?.partnerId);
      // An interim lead remains responsible after a diversion, so that the person is not left without support.
      const staying = lead === undefined ? awaited.get(caseRef) : undefined;
      const departedAt = new Date(departure.departedAt);
      const scheduled = departure.scheduledArrivalAt;
      return {
        caseRef,
        // Uses the case's authority if the case has a later revision. A transfer to another authority is a revision, and may have arrived
        // before this message.
        authority: each !== undefined && each.revision > departure.revision ? each.authority : departure.authority,
        country: departure.destinationCountry ?? each?.need.country ?? null,
        partnerId: lead?.partnerId ?? staying?.partnerId ?? null,
        organisation: lead?.organisation ?? staying?.organisation ?? null,
        byLiaison: offer?.byLiaison ?? staying?.byLiaison ?? false,
        departedAt: departure.departedAt,
        scheduledArrivalAt: scheduled ?? null,
        outside: departure.outside,
        // An unknown risk level means more visits, not fewer.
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
    const stillArrived = arrived.flatMap(({ caseRef, arrivedAt }) =>
      arrivedAt !== null && arrivedAt >= (left.get(caseRef) ?? arrivedAt) ? [caseRef] : [],
    );
    await this.followUps.resumeStopped(tx, stillArrived);
    await this.followUps.setAside(
      tx,
      arrived.map(({ caseRef }) => caseRef).filter((caseRef) => !stillArrived.includes(caseRef)),
    );
    await expectArrivals(
      tx,
      rows.filter(({ caseRef }) => !stillArrived.includes(caseRef) && !notMet.includes(caseRef)),
    );
    await keepNotMet(
      tx,
      rows.filter(({ caseRef }) => notMet.includes(caseRef)),
    );
    // Clears the earlier alerts, because a diversion restarts the deadline (T-10). An acknowledged alert would suppress the next alert, and
    // nothing else would clear it.
    const warned = before.filter(({ state }) => state === 'missed' || state === 'not-met');
    await this.outbox.add(
      tx,
      warned.flatMap(({ caseRef }) => clearMissedAlarms(caseRef, this.clock.now(), notMet.includes(caseRef))),
    );
    await this.restoreNotMet(tx, before, rows);
    // Updates the lead, because the kept record names the earlier partner. While no departure was active, another partner may have become
    // the lead, or the earlier partner may have been excluded.
    const partnerBefore = new Map(before.map(({ caseRef, partnerId }) => [caseRef, partnerId]));
    await reassignLead(
      tx,
      rows.filter(({ caseRef, partnerId }) => partnerId !== null && partnerBefore.has(caseRef)),
    );
    const alone = rows.filter(
      ({ caseRef, partnerId }) => partnerId === null && partnerBefore.get(caseRef) === null && stillArrived.includes(caseRef),
    );
    await this.outbox.add(
      tx,
      alone.map((row) => noLeadAlarm(row, this.clock.now())),
    );
  }

  /** Restores the not-met alarm if the wait was cancelled for a death or an abort, but the person had been on the way after all. */
  private async restoreNotMet(tx: Tx, before: readonly ArrivalBefore[], rows: readonly ExpectedArrival[]): Promise<void> {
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

  /** Reassigns arrivals and visits to the current lead partners. Former lead partners lose all access to them. */
  reassignLead(tx: Tx, led: readonly LeadAssignment[], options?: { readonly endsAccess: boolean }): Promise<LeadChange[]> {
    return reassignLead(tx, led, options);
  }

  async callOff(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    // Called only to lock the arrivals. An alarm that is being raised concurrently must be visible here, and older than the message that
    // clears it.
    await arrivalsBefore(tx, caseRefs);
    const at = this.clock.now();
    const warned = await callOffArrivals(tx, caseRefs);
    await this.followUps.stop(tx, caseRefs);
    await this.outbox.add(tx, [
      ...warned.flatMap(({ caseRef }) => clearMissedAlarms(caseRef, at)),
      ...caseRefs.map((caseRef) => attentionCleared(noLeadKey(caseRef), at)),
    ]);
  }

  /**
   * Raises alerts for unreported arrivals (T-10): high at the first deadline, critical at the second, and then weekly. Returns how many
   * were due.
   */
  async raiseDue(portions: Portions): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const due = await portions.take(DUE_BATCH, (portion) => takeDueArrivals(tx, this.clock.now(), portion));
      // Reads the time after taking the locks, because a new alert is dropped if it is dated before the previous alert was cleared.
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
