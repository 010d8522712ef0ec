import { Injectable } from '@nestjs/common';
import { HOUR_MS, messageOf, ReturnHourChanged } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { raisedAlert, subjectOf } from '../../case/act/alert-messages.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { CRITICAL_BEFORE_TRAVEL_HOURS } from '../../case/time/timers.js';
import type { DisclosedLeg } from './itinerary.js';
import { otherDepartures, plannedArrivalsOf, journeysOf } from './journey.queries.js';
import type { PlannedArrival, StoredJourney } from './journey.queries.js';
import { JourneyService } from './journey.service.js';

interface SavedLegs {
  readonly journeyId: string;
  readonly legs: readonly DisclosedLeg[];
}

type SavedVersion = Pick<StoredJourney, 'journeyId' | 'version' | 'departsAt'>;

const isNear = (departsAt: Date, now: Date): boolean => departsAt.getTime() - now.getTime() <= CRITICAL_BEFORE_TRAVEL_HOURS * HOUR_MS;

/** Notifies partners and monitors when a journey is booked, changed or cancelled. */
@Injectable()
export class JourneyNoticeService {
  constructor(
    private readonly journeys: JourneyService,
    private readonly outbox: Outbox,
  ) {}

  /** Raises AL-27 for a changed journey. If the journey is already over, only returns that did not travel on it are alerted. */
  async notifyOfChange(
    tx: Tx,
    affected: readonly CaseSnapshot[],
    before: StoredJourney,
    saved: SavedVersion & Pick<StoredJourney, 'returns'>,
    now: Date,
  ): Promise<void> {
    const concerned = affected.filter(({ departure }) => departure === null || before.arrivesAt > now);
    const alerts = concerned.flatMap((snapshot) => {
      // For a return removed from the journey, only the old departure time sets the severity. A critical alert would otherwise reveal that
      // the others now leave within three days.
      const departures = [before.departsAt, ...(saved.returns.includes(snapshot.caseRef) ? [saved.departsAt] : [])];
      return alertsOf([snapshot], saved.journeyId, saved.version, departures, now);
    });
    await this.outbox.add(tx, alerts);
  }

  /** Raises AL-61 when a forced return is booked or its departure moves, so that monitors can attend. */
  async notifyMonitors(
    tx: Tx,
    booked: readonly CaseSnapshot[],
    saved: SavedVersion,
    before: StoredJourney | undefined,
    now: Date,
  ): Promise<void> {
    const isMoved = before?.departsAt.getTime() !== saved.departsAt.getTime();
    const news = booked.filter(({ caseRef, current }) => current?.isForced === true && (isMoved || !before.returns.includes(caseRef)));
    const subject = `${subjectOf(saved.journeyId)}.${String(saved.version)}`;
    const raise = { at: now, subject, ...(isNear(saved.departsAt, now) && { severity: 'high' as const }) };
    await this.outbox.add(tx, news.map((snapshot) => raisedAlert('AL-61', snapshot, raise))); // prettier-ignore
  }

  /** Notifies of a second journey as a change, because it can replace the first and may end at another airport at the same time. */
  async notifyOfSecondJourney(tx: Tx, served: readonly CaseSnapshot[], planned: SavedVersion, now: Date): Promise<void> {
    const { journeyId, version, departsAt } = planned;
    const others = await otherDepartures(
      tx,
      served.map(({ returnId }) => returnId),
      journeyId,
    );
    const alerts = served.flatMap((snapshot) => {
      const departures = others.filter(({ returnId }) => returnId === snapshot.returnId).map((other) => other.departsAt);
      return departures.length === 0 ? [] : alertsOf([snapshot], journeyId, version, [...departures, departsAt], now);
    });
    await this.outbox.add(tx, alerts);
  }

  /**
   * Asks the lead partner to accept the arrival time, which no other party can do (G-11). For a return removed from the journey, sends the
   * time of its other journey, if any, or cancels the request. The first time is always sent, because a conditional confirmation may come
   * later.
   */
  async askToAcceptArrival(tx: Tx, snapshots: readonly CaseSnapshot[], saved: SavedLegs, at: Date): Promise<void> {
    const returnIds = snapshots.map(({ returnId }) => returnId);
    const arrivals = await plannedArrivalsOf(tx, returnIds, saved.journeyId);
    const questions: object[] = [];
    for (const { returnId, caseRef, organisation } of snapshots) {
      const arrival = arrivals.get(returnId);
      if (arrival === undefined) continue;
      const { arrivesAt, cancelled, first } = arrival;
      const about = { caseRef, authority: organisation, arrivesAt: arrivesAt.toISOString(), first, at: at.toISOString() };
      const timeZone = cancelled ? undefined : await this.zoneOf(tx, arrival, saved);
      questions.push(
        messageOf<ReturnHourChanged>(ReturnHourChanged, {
          ...about,
          ...(cancelled ? { cancelled } : { departsAt: arrival.departsAt.toISOString() }),
          ...(timeZone !== undefined && { timeZone }),
        }),
      );
    }
    await this.outbox.add(tx, questions);
  }

  /** Returns the time zone at the end of this arrival's journey, which may differ from the journey just saved. */
  private async zoneOf(tx: Tx, { returnId, journeyId }: PlannedArrival, saved: SavedLegs): Promise<string | undefined> {
    if (journeyId === saved.journeyId) return saved.legs.at(-1)?.arrivesZone;
    const other = (await journeysOf(tx, returnId)).find((each) => each.journeyId === journeyId);
    return other === undefined ? undefined : (await this.journeys.legsOf(other)).at(-1)?.arrivesZone;
  }
}

/**
 * Raises AL-27 so that every leg's contact learns of the change. It is critical if either the old or the new departure is within 72 hours.
 */
function alertsOf(
  snapshots: readonly CaseSnapshot[],
  journeyId: string,
  version: number,
  departures: readonly Date[],
  now: Date,
): object[] {
  const near = departures.some((at) => isNear(at, now));
  const subject = `${subjectOf(journeyId)}.${String(version)}`;
  return snapshots.map((snapshot) =>
    raisedAlert('AL-27', snapshot, { at: now, subject, ...(near ? { severity: 'critical' as const } : {}) }),
  );
}
