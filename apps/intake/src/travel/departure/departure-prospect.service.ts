import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { notFound, seenCase } from '../../case/act/roles-on-case.service.js';
import { toldObstacles } from '../../decision/approval/not-cleared.service.js';
import { coolingOffEnd } from '../../decision/approval/signing.service.js';
import { withoutReceiver } from '../journey/itinerary.js';
import { JourneyService } from '../journey/journey.service.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { RECHECK_WINDOW_HOURS } from '../recheck/recheck-kind.js';
import { lastLooks, timeToObject } from './departure-obstacles.js';
import type { DepartureRecord } from './departure-obstacles.js';
import type { DepartureProspectView, LastLookView } from './departure-prospect.dto.js';
import { DepartureService } from './departure.service.js';
import { earliestDeparture } from './earliest-departure.js';

/** What is asked again for the journey, once an answer counts for it; until then, what failed and keeps an approval back. */
function looksBefore(departsAt: string | undefined, ownWish: boolean, record: DepartureRecord, now: Date): LastLookView[] {
  const isNear = departsAt !== undefined && Date.parse(departsAt) <= now.getTime() + RECHECK_WINDOW_HOURS * HOUR_MS;
  const looks = isNear
    ? lastLooks(ownWish, record, new Date(Math.max(Date.parse(departsAt), now.getTime())))
    : lastLooks(ownWish, record, now).filter(({ kind, answer }) => kind !== 'consent' && answer?.outcome === 'fails');
  return looks.map(({ kind, personRef, answer }) => ({
    kind,
    personRef,
    outcome: answer?.outcome ?? null,
    checkedAt: answer?.checkedAt.toISOString() ?? null,
  }));
}

/** When somebody could leave, and what is still to be done before: the same judgement as departure itself makes. */
@Injectable()
export class DepartureProspectService {
  constructor(
    private readonly transactions: Transactions,
    private readonly states: CaseStateService,
    private readonly departures: DepartureService,
    private readonly journeys: JourneyService,
    private readonly clock: Clock,
  ) {}

  async read(caller: Caller, caseRef: string): Promise<DepartureProspectView> {
    const { openJourneys, seesOthers, ...prospect } = await this.transactions.run(caller, async (tx) => {
      const { returnId, roles } = await seenCase(tx, caller, caseRef, 'return.read');
      const [standing] = await this.states.load(tx, [returnId]);
      if (standing === undefined) throw notFound();
      const now = this.clock.now();
      const detail = { purpose: purposeOf(roles), what: 'departure' };
      await recordAudit(tx, { action: 'return.read', caller, subject: caseRef, detail }, now);
      const derived = deriveState(standing, now);
      const { open: openJourneys } = await this.journeys.serving(tx, returnId);
      const seesOthers = isShown('journey.returns', roles);
      if (!isBeforeDeparture(derived.state)) return { earliest: null, obstacles: [], lastLooks: [], openJourneys, seesOthers };
      const taken = await this.journeys.takenBy(tx, returnId);
      const record = await this.departures.recordOf(tx, standing, taken[0], { now });
      const times = {
        cover: derived.clearance.cover,
        toObject: timeToObject(standing, record),
        calendar: record.calendar,
        coolingOffEnd: await coolingOffEnd(tx, standing, now),
      };
      const obstacles = await this.departures.obstacles(tx, standing, derived, record, taken, { now });
      return {
        earliest: earliestDeparture(standing, times, now),
        obstacles: toldObstacles(obstacles, derived.clearance),
        lastLooks: looksBefore(taken[0]?.departsAt, standing.current?.ownWish ?? false, record, now),
        openJourneys,
        seesOthers,
      };
    });
    // After the transaction: the case is not locked while a key service thinks.
    const journeys = (await openJourneys()).map(({ journeyId, version, legs, departsAt, arrivesAt, returns }) => ({
      journeyId,
      version,
      legs: legs.map(withoutReceiver),
      departsAt,
      arrivesAt,
      ...(seesOthers && { returns }),
    }));
    return { ...prospect, journeys };
  }
}
