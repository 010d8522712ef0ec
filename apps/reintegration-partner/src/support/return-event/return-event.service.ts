import { Injectable } from '@nestjs/common';
import type { ReturnDeparted } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { ArrivalService } from '../arrival/arrival.service.js';
import { FollowUpPlanService } from '../follow-up/follow-up-plan.service.js';
import { ArrivalTimeService } from '../arrival-time/arrival-time.service.js';
import { BookedArrivalService } from '../arrival-time/booked-arrival.service.js';
import { hasLeftOutside } from '../../catalogue/need/support-need.js';
import { MovedDatesService } from '../support-request/moved-dates.service.js';
import { SendingService } from '../support-request/sending.service.js';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { isClosed, isLeading } from '../support-request/support-case.js';
import type { CasePhase, SupportCase } from '../support-request/support-case.js';
import { TracingEndService } from '../support-request/tracing-end.service.js';
import { ReaffirmationService } from '../support-request/reaffirmation.service.js';
import { PauseService } from '../support-request/pause.service.js';
import { CaseEffectsService } from '../support-request/case-effects.service.js';
import { newestOfEachCase } from './newest-of-each-case.js';

/** The fields that every event about a return has. */
export interface ReturnEvent {
  readonly caseRef: string;
  readonly revision: number;
  readonly version: number;
  readonly authority: string;
}

/**
 * Handles a return's events: releases support that is no longer needed, and starts awaiting the arrival of persons who travel. The event
 * with the highest version wins.
 */
@Injectable()
export class ReturnEventService {
  constructor(
    private readonly cases: SupportCaseService,
    private readonly effects: CaseEffectsService,
    private readonly arrivals: ArrivalService,
    private readonly followUps: FollowUpPlanService,
    private readonly movedDates: MovedDatesService,
    private readonly arrivalTimes: ArrivalTimeService,
    private readonly tracing: TracingEndService,
    private readonly reaffirmations: ReaffirmationService,
    private readonly sending: SendingService,
    private readonly pauses: PauseService,
    private readonly booked: BookedArrivalService,
    private readonly clock: Clock,
  ) {}

  async followApproval(tx: Tx, events: readonly ReturnEvent[], phase: 'approved' | 'suspended'): Promise<void> {
    const changed = await this.cases.recordApprovals(tx, inPhase(newestOfEachCase(events, isLater), phase));
    if (phase === 'suspended') await this.arrivalTimes.suspendQuestions(tx, changed, this.clock.now());
    else await this.arrivalTimes.askAgain(tx, changed, this.clock.now());
  }

  async follow(tx: Tx, events: readonly ReturnEvent[], phase: 'open' | 'refused' | 'withdrawn'): Promise<void> {
    const newest = newestOfEachCase(events, isLater);
    const changed = await this.cases.recordPhases(tx, inPhase(newest, phase));
    const of = (holds: (now: CasePhase, before: CasePhase) => boolean): string[] =>
      [...changed].filter(([, { phase: now, before }]) => holds(now, before)).map(([caseRef]) => caseRef);
    // These cases were closed or reopened, or have confirmations that counted only during the journey.
    const toReplan = of((now, before) => isClosed(now) || isClosed(before) || before === 'departed');
    // The journey was aborted, turned back, refused entry or ended, so nobody is travelling or can be visited.
    const back = of((now, before) => before === 'departed' && now !== 'departed');
    await this.cases.recordLeaving(tx, back);
    // Applies any stored pause, because intake's pause message may have arrived before the message that the person is back.
    await this.pauses.pause(tx, back);
    const revisions = new Map(newest.map(({ caseRef, revision }) => [caseRef.toLowerCase(), revision]));
    const onRecord = [...(await this.cases.lock(tx, toReplan)).values()];
    // A person whose case is closed after the departure may be living with their family, so tracing is not stopped.
    const ended = new Set(of((now, before) => isClosed(now) && !isClosed(before) && before !== 'departed'));
    for (const each of onRecord) if (ended.has(each.caseRef)) await this.tracing.orderToStop(tx, each, this.clock.now());
    // Skips cases whose facts have not arrived. They are planned when the facts arrive.
    const current = onRecord.filter(({ caseRef, phase: now, revision }) => isClosed(now) || revision >= (revisions.get(caseRef) ?? 0));
    if (current.length > 0) await this.cases.replan(tx, current, this.clock.now());
    await this.booked.share(tx, [...ended]);
    await this.arrivals.callOff(tx, back);
    await this.effects.releaseAfterReturn(tx, back, this.clock.now());
    const planned = of((now, before) => before === 'departed' && now !== 'departed' && !isClosed(now));
    await this.arrivalTimes.askAgain(tx, planned, this.clock.now());
    if (planned.length === 0) return;
    const here = await this.cases.read(tx, planned);
    // Gives confirmations in doubt a deadline, which they do not have after a departure. Otherwise the doubt would block the next departure
    // while no other partner is asked.
    const doubted = [...here.values()].flatMap(({ caseRef, confirmations }) =>
      confirmations.filter(({ inDoubt }) => inDoubt).map(({ confirmationId }) => ({ caseRef, confirmationId })),
    );
    // The lead partners are mailed too, because they would otherwise wait at the airport.
    await this.reaffirmations.ask(tx, doubted, this.clock.now(), offersOfLeads(here));
  }

  async depart(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
    const newest = newestOfEachCase(departures, isLater);
    const changed = await this.cases.recordPhases(tx, inPhase(newest, 'departed'));
    const current = newest.filter((departure) => changed.has(departure.caseRef.toLowerCase()));
    const caseRefs = [...changed.keys()];
    const unpaused = await this.pauses.endQuietly(tx, caseRefs);
    const asked = await this.cases.lock(tx, caseRefs);
    await this.arrivals.expect(tx, current, asked);
    await this.followUps.followDepartures(tx, departures);
    await this.cases.recordLeaving(tx, caseRefs);
    await this.booked.share(tx, caseRefs);
    await this.arrivalTimes.endFirstQuestions(tx, caseRefs, this.clock.now());
    const cases = await this.cases.read(tx, caseRefs);
    // A person removed without clearance may lack some or all support, so partners are asked now, for the day of departure.
    const alone = [...cases.values()].filter(({ need, confirmations }) => hasLeftOutside(need) || !confirmations.some(isLeading));
    const ended = await this.movedDates.reserveSooner(tx, alone, this.clock.now());
    if (alone.length > 0) await this.cases.replan(tx, alone, this.clock.now(), { asked, ended });
    // Sends the offers after planning, so that each partner gets only one e-mail.
    await this.sending.sendProvisional(tx, caseRefs);
    await this.pauses.sendWithheld(tx, caseRefs);
    const leaving = [...cases.values()].filter(({ caseRef }) => changed.get(caseRef)?.before !== 'departed');
    const unready = leaving.flatMap((each) => this.movedDates.unready(each));
    // The receiving partner is mailed in time, and can reply through the link.
    await this.reaffirmations.ask(tx, unready, this.clock.now(), [...offersOfLeads(cases), ...unpaused]);
  }
}

const inPhase = (events: readonly ReturnEvent[], phase: CasePhase) =>
  events.map(({ caseRef, authority, revision, version }) => ({ caseRef: caseRef.toLowerCase(), authority, revision, version, phase }));

const offersOfLeads = (cases: ReadonlyMap<string, SupportCase>): string[] =>
  [...cases.values()].flatMap(({ confirmations, offers }) => {
    const lead = confirmations.find(isLeading);
    return offers.filter((offer) => offer.partnerId === lead?.partnerId).map((offer) => offer.offerId);
  });

const isLater = (event: ReturnEvent, than: ReturnEvent): boolean => event.version > than.version;
