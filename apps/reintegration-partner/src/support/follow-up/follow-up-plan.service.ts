import { Injectable } from '@nestjs/common';
import type { ReturnDeparted } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { CatalogueService } from '../../catalogue/catalogue.service.js';
import { attentionCleared } from '../support-request/support-messages.js';
import { choiceOfVisits } from './choice-of-visits.js';
import { followUpPlan, overdueFrom } from './due-dates.js';
import { overdueKey, visitsEndedAlarm } from './follow-up-alarms.js';
import {
  fillCountries,
  insertPlan,
  lockWordsOnVisits,
  moveToAuthority,
  noteDepartures,
  noteStop,
  resumePlans,
  setDeclined,
  setPlansAside,
  stopPlans,
} from './follow-up-plan.queries.js';
import type { Visited } from './follow-up-plan.queries.js';
import { nextEventVersion } from './follow-up.queries.js';
import type { FollowedCase } from './followed-case.js';

/** Which visits and calls are to be made after an arrival (T-11), as journey and consent change. */
@Injectable()
export class FollowUpPlanService {
  constructor(
    private readonly catalogues: CatalogueService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Plans the follow-ups of an arrival, none where monitoring was declined; returns when they are due. */
  async plan(
    tx: Tx,
    arrival: FollowedCase & { readonly arrivedAt: Date; readonly moreFollowUps: boolean; readonly monitoringDeclined: boolean },
  ): Promise<Date[]> {
    if (arrival.monitoringDeclined) return [];
    const plan = followUpPlan(arrival.arrivedAt, arrival.moreFollowUps, this.catalogues.catalogue.timers);
    await insertPlan(
      tx,
      arrival,
      plan.map((each) => ({ ...each, followUpId: newId() })),
    );
    return plan.map((each) => each.dueAt);
  }

  /** The one place where visits end or begin again on her word (CN-05). What was alarming before stays so. As the system. */
  async followChoices(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    for (const each of await lockWordsOnVisits(tx, caseRefs)) {
      const choice = choiceOfVisits(each);
      const isDeclined = choice !== 'visited';
      // While no departure stands, all but her no to a partner waits for the next one.
      const isDue = each.isAbroad || (isDeclined && each.stoppedAt !== null);
      if (!isDue || isDeclined === each.wasDeclined) continue;
      await setDeclined(tx, each.caseRef, isDeclined);
      await (isDeclined ? this.stop(tx, [each.caseRef]) : this.resume(tx, each));
      const { caseRef, authority, country } = each;
      if (choice === 'ended' && !each.hadLastVisit)
        await this.outbox.add(tx, [visitsEndedAlarm({ caseRef, authority, country }, this.clock.now())]);
    }
  }

  /** Also of those that were overtaken: only the first of a journey says with which facts she left. */
  async followDepartures(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
    await noteDepartures(tx, departures);
    await this.followChoices(
      tx,
      departures.map(({ caseRef }) => caseRef),
    );
  }

  /** She told a partner. No revision has that yet, so only its hour tells an older yes from a new one. */
  async declineHere(tx: Tx, caseRef: string, at: Date): Promise<void> {
    await noteStop(tx, caseRef, at);
    await this.followChoices(tx, [caseRef]);
  }

  /** Nobody is there to be visited: the departure was taken back, or the person has died. */
  async stop(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    const at = this.clock.now();
    const waitedFor = await stopPlans(tx, caseRefs);
    await this.outbox.add(
      tx,
      waitedFor.map((followUpId) => attentionCleared(overdueKey(followUpId), at)),
    );
  }

  /** They are there after all: the visit that is due is made, and those that are ahead. */
  async goOn(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length > 0) await resumePlans(tx, caseRefs, this.clock.now());
  }

  /** They travel anew: the next arrival has a plan of its own. */
  async setAside(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    if (caseRefs.length === 0) return;
    await this.stop(tx, caseRefs);
    await setPlansAside(tx, caseRefs);
  }

  /** Whoever has left is awaited and visited on behalf of the authority that has the case now, and in a country once one is known. */
  async followRevisions(tx: Tx, cases: readonly Pick<FollowedCase, 'caseRef' | 'authority' | 'country'>[]): Promise<void> {
    await moveToAuthority(tx, cases);
    await fillCountries(tx, cases);
  }

  /** CN-05 given again: the visits go on, with the one that is due. Else a false no would cost her half a year, or the last visit. */
  private async resume(tx: Tx, arrival: Visited): Promise<void> {
    const { caseRef, arrivedAt, moreFollowUps } = arrival;
    if (arrivedAt === null) return;
    const [at, { timers }] = [this.clock.now(), this.catalogues.catalogue];
    await resumePlans(tx, [caseRef], at, overdueFrom(at, timers));
    // There may never have been a plan.
    const plan = followUpPlan(arrivedAt, moreFollowUps, timers).filter(({ dueAt }) => dueAt > at);
    await insertPlan(
      tx,
      arrival,
      plan.map((each) => ({ ...each, followUpId: newId() })),
    );
  }

  /** The version of the next event of a case abroad: arrival, visits and concerns are counted together. */
  countEvent(tx: Tx, caseRef: string, event: { readonly isDanger: boolean }): Promise<number> {
    return nextEventVersion(tx, caseRef, event);
  }
}
