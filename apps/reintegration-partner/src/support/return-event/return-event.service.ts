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

/** What every event about a return says of it. */
export interface ReturnEvent {
  readonly caseRef: string;
  readonly revision: number;
  readonly version: number;
  readonly authority: string;
}

/** Follows what becomes of a return: lets go of what is not needed, waits for those who travel. The highest version decides. */
@Injectable()
export class ReturnEventService {
  constructor(
    private readonly cases: SupportCaseService,
    private readonly effects: CaseEffectsService,
    private readonly arrivals: ArrivalService,
    private readonly followUps: FollowUpPlanService,
    private readonly movedDates: MovedDatesService,
    private readonly hours: ArrivalTimeService,
    private readonly tracing: TracingEndService,
    private readonly doubts: ReaffirmationService,
    private readonly sending: SendingService,
    private readonly pauses: PauseService,
    private readonly booked: BookedArrivalService,
    private readonly clock: Clock,
  ) {}

  async followApproval(tx: Tx, events: readonly ReturnEvent[], phase: 'approved' | 'suspended'): Promise<void> {
    const changed = await this.cases.recordApprovals(tx, inPhase(newestOfEachCase(events, isLater), phase));
    if (phase === 'suspended') await this.hours.suspendQuestions(tx, changed, this.clock.now());
    else await this.hours.askAgain(tx, changed, this.clock.now());
  }

  async follow(tx: Tx, events: readonly ReturnEvent[], phase: 'open' | 'refused' | 'withdrawn'): Promise<void> {
    const newest = newestOfEachCase(events, isLater);
    const changed = await this.cases.recordPhases(tx, inPhase(newest, phase));
    const of = (holds: (now: CasePhase, before: CasePhase) => boolean): string[] =>
      [...changed].filter(([, { phase: now, before }]) => holds(now, before)).map(([caseRef]) => caseRef);
    // Who is let go, who was and is needed after all, and who has promised what held only for somebody on the way.
    const turned = of((now, before) => isClosed(now) || isClosed(before) || before === 'departed');
    // Aborted, turned back, refused entry, or ended altogether: nobody is on the way any more, or there to be visited.
    const back = of((now, before) => before === 'departed' && now !== 'departed');
    await this.cases.noteLeaving(tx, back);
    // Intake's pause may have overtaken the news that the person is back.
    await this.pauses.pause(tx, back);
    const revisions = new Map(newest.map(({ caseRef, revision }) => [caseRef.toLowerCase(), revision]));
    const onRecord = [...(await this.cases.lock(tx, turned)).values()];
    // Whose case is closed abroad may be living with her family.
    const ended = new Set(of((now, before) => isClosed(now) && !isClosed(before) && before !== 'departed'));
    for (const each of onRecord) if (ended.has(each.caseRef)) await this.tracing.tellToStop(tx, each, this.clock.now());
    // Facts that are still to come are planned for when they are here.
    const current = onRecord.filter(({ caseRef, phase: now, revision }) => isClosed(now) || revision >= (revisions.get(caseRef) ?? 0));
    if (current.length > 0) await this.cases.replan(tx, current, this.clock.now());
    await this.booked.share(tx, [...ended]);
    await this.arrivals.callOff(tx, back);
    await this.effects.comeBack(tx, back, this.clock.now());
    const planned = of((now, before) => before === 'departed' && now !== 'departed' && !isClosed(now));
    await this.hours.askAgain(tx, planned, this.clock.now());
    if (planned.length === 0) return;
    const here = await this.cases.read(tx, planned);
    // A doubt has no deadline abroad. Without one here it would bar the next departure, and nobody else be asked.
    const doubted = [...here.values()].flatMap(({ caseRef, confirmations }) =>
      confirmations.filter(({ inDoubt }) => inDoubt).map(({ confirmationId }) => ({ caseRef, confirmationId })),
    );
    // Whoever read that they are on the way would wait at the airport.
    await this.doubts.ask(tx, doubted, this.clock.now(), offersOfLeads(here));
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
    await this.cases.noteLeaving(tx, caseRefs);
    await this.booked.share(tx, caseRefs);
    await this.hours.endFirstQuestions(tx, caseRefs, this.clock.now());
    const cases = await this.cases.read(tx, caseRefs);
    // Whoever is removed outside clearance may have nobody, or not all they need: somebody is asked after all, for the day they left.
    const alone = [...cases.values()].filter(({ need, confirmations }) => hasLeftOutside(need) || !confirmations.some(isLeading));
    const ended = await this.movedDates.holdSooner(tx, alone, this.clock.now());
    if (alone.length > 0) await this.cases.replan(tx, alone, this.clock.now(), { asked, ended });
    // After the plan, so that each partner gets one e-mail.
    await this.sending.sendProvisional(tx, caseRefs);
    await this.pauses.sendWithheld(tx, caseRefs);
    const leaving = [...cases.values()].filter(({ caseRef }) => changed.get(caseRef)?.before !== 'departed');
    const unready = leaving.flatMap((each) => this.movedDates.unready(each));
    // Whoever is to meet them reads of it in time, and can answer from the letter.
    await this.doubts.ask(tx, unready, this.clock.now(), [...offersOfLeads(cases), ...unpaused]);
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
