import { Injectable } from '@nestjs/common';
import { HOUR_MS } from '@safeguard/contracts';
import { isShown, purposeOf } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { notFound, requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { visibleObstacles } from '../../decision/approval/not-cleared.service.js';
import { coolingOffEnd } from '../../decision/approval/signing.service.js';
import { withoutReceiver } from '../journey/itinerary.js';
import { JourneyService } from '../journey/journey.service.js';
import { isBeforeDeparture } from '../../case/state/alert-conditions.js';
import { CaseStateService } from '../../case/state/case-state.service.js';
import { deriveState } from '../../case/state/return-state.js';
import { RECHECK_WINDOW_HOURS } from '../pre-departure-check/recheck-kind.js';
import { preDepartureChecksOf, objectionPeriodOf } from './departure-obstacles.js';
import type { DepartureRecord } from './departure-obstacles.js';
import type { DepartureProspectView, LastLookView } from './departure-prospect.dto.js';
import { DepartureService } from './departure.service.js';
import { earliestDeparture } from './earliest-departure.js';

/**
 * Returns all pre-departure checks once their results count for the journey. Before that, it returns only the failed checks, which block an
 * approval.
 */
function checkViewsOf(departsAt: string | undefined, isOwnWish: boolean, record: DepartureRecord, now: Date): LastLookView[] {
  const isNear = departsAt !== undefined && Date.parse(departsAt) <= now.getTime() + RECHECK_WINDOW_HOURS * HOUR_MS;
  const checks = isNear
    ? preDepartureChecksOf(isOwnWish, record, new Date(Math.max(Date.parse(departsAt), now.getTime())))
    : preDepartureChecksOf(isOwnWish, record, now).filter(({ kind, answer }) => kind !== 'consent' && answer?.outcome === 'fails');
  return checks.map(({ kind, personRef, answer }) => ({
    kind,
    personRef,
    outcome: answer?.outcome ?? null,
    checkedAt: answer?.checkedAt.toISOString() ?? null,
  }));
}

/** Shows the earliest day of departure and what remains to be done. It uses the same rules as the departure itself. */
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
      const { returnId, roles } = await requireVisibleCase(tx, caller, caseRef, 'return.read');
      const [snapshot] = await this.states.load(tx, [returnId]);
      if (snapshot === undefined) throw notFound();
      const now = this.clock.now();
      const detail = { purpose: purposeOf(roles), what: 'departure' };
      await recordAudit(tx, { action: 'return.read', caller, subject: caseRef, detail }, now);
      const derived = deriveState(snapshot, now);
      const { open: openJourneys } = await this.journeys.serving(tx, returnId);
      const seesOthers = isShown('journey.returns', roles);
      if (!isBeforeDeparture(derived.state)) return { earliest: null, obstacles: [], lastLooks: [], openJourneys, seesOthers };
      const taken = await this.journeys.takenBy(tx, returnId);
      const record = await this.departures.recordOf(tx, snapshot, taken[0], { now });
      const times = {
        cover: derived.clearance.cover,
        toObject: objectionPeriodOf(snapshot, record),
        calendar: record.calendar,
        coolingOffEnd: await coolingOffEnd(tx, snapshot, now),
      };
      const obstacles = await this.departures.obstacles(tx, snapshot, derived, record, taken, { now });
      return {
        earliest: earliestDeparture(snapshot, times, now),
        obstacles: visibleObstacles(obstacles, derived.clearance),
        lastLooks: checkViewsOf(taken[0]?.departsAt, snapshot.current?.ownWish ?? false, record, now),
        openJourneys,
        seesOthers,
      };
    });
    // Journeys are decrypted after the transaction, so that the case is not locked while waiting for a key service.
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
