import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { messageOf, ReturnHourChanged } from '@safeguard/contracts';
import { isShown } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { Outbox } from '@safeguard/messaging';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, newId, Problem } from '@safeguard/platform';
import { ActService } from '../act/act.service.js';
import type { ActKind } from '../act/act-kind.js';
import { CaseActService } from '../act/case-act.service.js';
import type { OfCase } from '../act/case-act.service.js';
import { raised } from '../act/raised.js';
import { notFound, seenCase } from '../act/roles-on-case.service.js';
import { waitEnded } from '../act/wait-ended.js';
import { IdentityVault } from '../identity-vault/identity-vault.service.js';
import type { CaseVault } from '../identity-vault/identity-vault.service.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { CaseStateService } from '../planned-return/case-state.service.js';
import { deriveState } from '../planned-return/return-state.js';
import { CRITICAL_BEFORE_TRAVEL_HOURS } from '../time/timers.js';
import { HOUR_MS } from '../time/working-days.js';
import { itineraryHours, itineraryProblems, storedLeg, withoutReceiver } from './itinerary.js';
import type { StoredLeg, ToldLeg } from './itinerary.js';
import type { JourneyCancellationDto, JourneyChangeDto, JourneyDto } from './journey.dto.js';
import { journeyRefusal, REFUSALS } from './journey-refusal.js';
import type { JourneyRefusal } from './journey-refusal.js';
import {
  departuresBeside,
  findJourney,
  hoursOfArrival,
  insertJourneyVersion,
  journeysOf,
  journeyTaken,
  travelFactsOf,
} from './journey.queries.js';
import type { HourOfArrival, StoredJourney } from './journey.queries.js';
import { lastDayOf, routeOf } from './route.js';
import type { ReviewedPlan, Route } from './route.js';

interface SavedLegs {
  readonly journeyId: string;
  readonly legs: readonly ToldLeg[];
}

/** Without its legs: they name who waits where, and answers to writes are remembered. */
export interface JourneyHours {
  readonly journeyId: string;
  readonly version: number;
  readonly departsAt: string;
  readonly arrivesAt: string;
  readonly cancelled: boolean;
  readonly returns: readonly string[];
}

/** With names and numbers for those alone who need them. */
export interface ToldJourney extends JourneyHours {
  readonly legs: readonly ToldLeg[];
}

/** A journey as departure judges it. */
export interface TakenJourney extends JourneyHours {
  readonly route: Route | null;
  /** When it was last planned or changed. */
  readonly recordedAt: Date;
}

interface Planned {
  readonly kind: Extract<ActKind, 'plan-journey' | 'change-journey' | 'cancel-journey'>;
  readonly before: StoredJourney | undefined;
  readonly legs: readonly ToldLeg[];
  /** Case references. */
  readonly returns: readonly string[];
  readonly reason: string | undefined;
  /** The one of `returns` for which it is cancelled, if not for all. */
  readonly noShow?: string | undefined;
}

const KEY_BYTES = 32;

const placeOf = ({ journeyId, version }: Pick<JourneyHours, 'journeyId' | 'version'>) => `journey:${journeyId}:${String(version)}` as const;

/** Journeys serve one return or many and belong to no revision (domain reference 3.3). */
@Injectable()
export class JourneyService {
  constructor(
    private readonly transactions: Transactions,
    private readonly cases: CaseActService,
    private readonly states: CaseStateService,
    private readonly acts: ActService,
    private readonly outbox: Outbox,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /** Who waits where, with their numbers for whoever may have to call them: on record for every return that the journey serves. */
  read(caller: Caller, journeyId: string, purpose: string): Promise<ToldJourney> {
    return this.transactions.run(caller, async (tx) => {
      const journey = await findJourney(tx, journeyId);
      const [served] = journey?.returns ?? [];
      if (journey === undefined || served === undefined) throw notFound();
      const isTold = isShown('journey.receiver', (await seenCase(tx, caller, served, 'return.read')).roles);
      const action = isTold ? 'return.read-identity' : 'return.read';
      const entries = journey.returns.map((subject) => ({ action, caller, subject, detail: { purpose, what: 'journey' } }));
      await recordAudit(tx, entries, this.clock.now());
      const legs = await this.legsOf(journey);
      return { ...hoursOf(journey), legs: isTold ? legs : legs.map(withoutReceiver) };
    });
  }

  /** When and where the journeys go that serve a return now, first departure first. */
  async takenBy(tx: Tx, returnId: string): Promise<TakenJourney[]> {
    return (await journeysOf(tx, returnId)).map((journey) => ({
      ...hoursOf(journey),
      route: journey.route,
      recordedAt: journey.recordedAt,
    }));
  }

  /** Whether a journey serves the return that its own authority has planned, and no other could change. */
  async isOnOwnJourney(tx: Tx, { returnId, organisation }: CaseStanding): Promise<boolean> {
    return (await journeysOf(tx, returnId)).some((journey) => journey.organisation === organisation);
  }

  /** What was reviewed of the way and the days, as the plan stands now. */
  async reviewedPlan(tx: Tx, standing: CaseStanding): Promise<ReviewedPlan> {
    return planOf(standing, await travelFactsOf(tx, standing.returnId));
  }

  /**
   * The same with their legs, and who receives the person at the end of each: opened when it is called, after the transaction.
   * With `taken`, that one alone: at the end of another nobody need wait.
   */
  async serving(tx: Tx, returnId: string, taken: string | null = null): Promise<() => Promise<ToldJourney[]>> {
    const journeys = await (taken === null ? journeysOf(tx, returnId) : journeyTaken(tx, returnId, taken));
    return async () => {
      if (journeys.length === 0) return [];
      const vault = await this.vault.openCase(returnId);
      return journeys.map((journey) => ({ ...hoursOf(journey), legs: this.legsIn(vault, journey) }));
    };
  }

  plan(caller: Caller, dto: JourneyDto): Promise<JourneyHours> {
    const planned = { kind: 'plan-journey', before: undefined, legs: dto.legs, returns: dto.returns, reason: undefined } as const;
    return this.cases.withKeys(
      caller,
      () => Promise.resolve(concernedBy(dto.returns)),
      () => this.transactions.answer(caller, (tx) => this.write(tx, caller, newId(), planned)),
    );
  }

  /** `version-changed` 412, `outside-window` and `way-not-reviewed` 409 (revise first), `unfit-to-travel` 409, impossible legs 422. */
  change(caller: Caller, journeyId: string, version: number, dto: JourneyChangeDto): Promise<JourneyHours> {
    return this.rewrite(caller, journeyId, version, dto.returns, async (before) => {
      const { legs = await this.legsOf(before), returns = before.returns, reason } = dto;
      return { kind: 'change-journey', before, legs, returns, reason };
    });
  }

  cancel(caller: Caller, journeyId: string, version: number, dto: JourneyCancellationDto): Promise<JourneyHours> {
    return this.rewrite(caller, journeyId, version, [], async (before) => {
      const { returns } = before;
      return {
        kind: 'cancel-journey',
        before,
        legs: await this.legsOf(before),
        returns,
        reason: dto.reason,
        noShow: dto.noShow?.toLowerCase(),
      };
    });
  }

  private rewrite(
    caller: Caller,
    journeyId: string,
    version: number,
    returns: readonly string[] | undefined,
    planned: (before: StoredJourney) => Promise<Planned>,
  ): Promise<JourneyHours> {
    return this.cases.withKeys(
      caller,
      async (tx) => concernedBy(returns, await this.own(tx, caller, journeyId, version)),
      () =>
        this.transactions.answer(caller, async (tx) =>
          this.write(tx, caller, journeyId, await planned(await this.own(tx, caller, journeyId, version))),
        ),
    );
  }

  private async own(tx: Tx, caller: Caller, journeyId: string, version: number): Promise<StoredJourney> {
    const journey = await findJourney(tx, journeyId);
    if (journey?.organisation !== caller.organisation) throw notFound();
    if (journey.version !== version)
      throw new Problem('version-changed', 412, 'The journey changed since you read it.', { version: journey.version });
    if (journey.cancelled) throw new Problem('journey-cancelled', 409, 'This journey was cancelled; plan another one.');
    return journey;
  }

  private async write(tx: Tx, caller: Caller, journeyId: string, planned: Planned): Promise<JourneyHours> {
    const now = this.clock.now();
    const { kind, before, legs, noShow } = planned;
    const hours = this.plannedHours(planned, now);
    const standings = new Map<string, CaseStanding>();
    for (const of of concernedBy(planned.returns, before)) standings.set(of.caseRef, await this.cases.lock(tx, caller, of));
    const affected = noShow === undefined ? [...standings.values()] : [stayedBehind(standings.get(noShow), hours.departsAt, now)];
    const goesOn = noShow !== undefined && planned.returns.length > 1;
    const returns = planned.returns.filter((caseRef) => !goesOn || caseRef !== noShow);
    const served = returns.flatMap((caseRef) => standings.get(caseRef) ?? []);
    const route = kind === 'cancel-journey' ? (before?.route ?? null) : routeOf(legs);
    if (kind !== 'cancel-journey') await this.refuseFor(tx, route && { ...route, lastDay: lastDayOf(route, hours.departsAt) }, served, now);
    const version = (before?.version ?? 0) + 1;
    const row = { journeyId, version, organisation: caller.organisation, ...hours, cancelled: kind === 'cancel-journey' && !goesOn };
    const vaults = await this.vault.vaultsOf([...standings.values()].map(({ returnId }) => returnId));
    const [key, place] = [randomBytes(KEY_BYTES), placeOf({ journeyId, version })];
    await insertJourneyVersion(tx, {
      ...row,
      route,
      recordedBy: caller.userId,
      recordedAt: now,
      unchangedSince: goesOn ? (before?.recordedAt ?? null) : null,
      sealed: this.vault.sealRow(key, place, legs),
      returns: served.map(({ returnId }) => {
        const sealedKey = vaults.get(returnId)?.seal(place, { key: key.toString('base64') });
        if (sealedKey === undefined) throw new Error('a locked return without a vault');
        return { returnId, sealedKey };
      }),
    });
    for (const standing of affected) {
      const payload = { journeyId, version, serves: returns.includes(standing.caseRef) && kind !== 'cancel-journey' };
      const vault = vaults.get(standing.returnId);
      await this.acts.record(tx, standing, {
        kind,
        caller,
        right: 'return.journey',
        payload,
        ...(vault === undefined ? {} : { vault }),
        ...(planned.reason === undefined ? {} : { reasons: planned.reason }),
      });
    }
    await this.askWhoWaits(tx, affected, { journeyId, legs }, now);
    if (before === undefined) await this.tellOfSecond(tx, served, row, now);
    else {
      // A journey that is over is called off for who stayed: it is no news for those who flew.
      const concerned = affected.filter(({ departure }) => departure === null || before.arrivesAt > now);
      await this.outbox.add(tx, alertsOf(concerned, journeyId, version, [before.departsAt, hours.departsAt], now));
      await this.cases.wakeFamily(tx, [...standings.values()]);
    }
    // Its end is watched from now on, or no more (AL-17).
    await this.rederive(tx, [...standings.values()], before, now);
    return hoursOf({ ...row, returns });
  }

  private async rederive(tx: Tx, standings: readonly CaseStanding[], rewritten: StoredJourney | undefined, now: Date): Promise<void> {
    // A new journey ends the watch of an earlier one only where that has left (`booked_arrival`).
    const hasJourneyLeft = rewritten === undefined || rewritten.departsAt <= now;
    const before = new Map(standings.map((standing) => [standing.returnId, standing]));
    const after = await this.states.rederive(tx, [...before.keys()], now);
    const alerts = after.flatMap(({ standing }) => waitEnded(before.get(standing.returnId) ?? standing, standing, now, { hasJourneyLeft }));
    await this.outbox.add(tx, alerts);
  }

  /** A second journey can be taken in the place of the first, and may end at another airport at the same hour: it is a change too. */
  private async tellOfSecond(
    tx: Tx,
    served: readonly CaseStanding[],
    planned: Pick<StoredJourney, 'journeyId' | 'version' | 'departsAt'>,
    now: Date,
  ): Promise<void> {
    const { journeyId, version, departsAt } = planned;
    const others = await departuresBeside(
      tx,
      served.map(({ returnId }) => returnId),
      journeyId,
    );
    const alerts = served.flatMap((standing) => {
      const departures = others.filter(({ returnId }) => returnId === standing.returnId).map((other) => other.departsAt);
      return departures.length === 0 ? [] : alertsOf([standing], journeyId, version, [...departures, departsAt], now);
    });
    await this.outbox.add(tx, alerts);
  }

  /**
   * After a change the partner that leads says whether somebody will be there: nobody else's word counts (G-11). Whoever is served no more
   * may still travel on another journey, of which the partner has to hear again, or on none: then it is asked no more.
   * A first hour is sent whatever was promised so far: a yes on conditions may come later.
   */
  private async askWhoWaits(tx: Tx, standings: readonly CaseStanding[], saved: SavedLegs, at: Date): Promise<void> {
    const returnIds = standings.map(({ returnId }) => returnId);
    const hours = await hoursOfArrival(tx, returnIds, saved.journeyId);
    const questions: object[] = [];
    for (const { returnId, caseRef, organisation } of standings) {
      const hour = hours.get(returnId);
      if (hour === undefined) continue;
      const { arrivesAt, cancelled, first } = hour;
      const about = { caseRef, authority: organisation, arrivesAt: arrivesAt.toISOString(), first, at: at.toISOString() };
      const timeZone = cancelled ? undefined : await this.zoneOf(tx, hour, saved);
      questions.push(
        messageOf<ReturnHourChanged>(ReturnHourChanged, {
          ...about,
          ...(cancelled && { cancelled }),
          ...(timeZone !== undefined && { timeZone }),
        }),
      );
    }
    await this.outbox.add(tx, questions);
  }

  /** Of the place where the journey of this hour ends, which may be another than the one that was saved. */
  private async zoneOf(tx: Tx, { returnId, journeyId }: HourOfArrival, saved: SavedLegs): Promise<string | undefined> {
    if (journeyId === saved.journeyId) return saved.legs.at(-1)?.arrivesZone;
    const other = (await journeysOf(tx, returnId)).find((each) => each.journeyId === journeyId);
    return other === undefined ? undefined : (await this.legsOf(other)).at(-1)?.arrivesZone;
  }

  /** Opened by the key of any return it serves: the last of them takes the legs along when its person is erased. */
  private async legsOf(journey: StoredJourney): Promise<readonly ToldLeg[]> {
    return journey.key === null ? [] : this.legsIn(await this.vault.openCase(journey.key.returnId), journey);
  }

  private legsIn(vault: CaseVault, { journeyId, version, sealed, key }: StoredJourney): readonly ToldLeg[] {
    if (key === null) return [];
    const place = placeOf({ journeyId, version });
    const own = vault.open(place, Buffer.from(key.sealed, 'base64'));
    return (this.vault.openRow(Buffer.from(own.key, 'base64'), place, sealed) as readonly StoredLeg[]).map(storedLeg);
  }

  private plannedHours({ kind, legs, before }: Planned, now: Date): { readonly departsAt: Date; readonly arrivesAt: Date } {
    if (kind === 'cancel-journey' && before !== undefined) return { departsAt: before.departsAt, arrivesAt: before.arrivesAt };
    const problems = itineraryProblems(legs);
    if (problems.length > 0) throw new FieldProblems(problems);
    const hours = itineraryHours(legs);
    if (hours === null || hours.departsAt <= now) {
      throw new FieldProblems([{ pointer: '#/legs/0/departsLocal', rule: 'departs-later', detail: 'must lie in the future' }]);
    }
    return hours;
  }

  private async refuseFor(tx: Tx, route: Route | null, served: readonly CaseStanding[], now: Date): Promise<void> {
    const refused: { caseRef: string; refusal: JourneyRefusal }[] = [];
    for (const standing of served) {
      const facts = await travelFactsOf(tx, standing.returnId);
      const refusal = journeyRefusal(route, planOf(standing, facts), deriveState(standing, now), facts.fitness);
      if (refusal !== null) refused.push({ caseRef: standing.caseRef, refusal });
    }
    const [first] = refused;
    if (first === undefined) return;
    const { slug, status, detail } = REFUSALS[first.refusal];
    throw new Problem(slug, status, detail, { returns: refused });
  }
}

/** Everybody whom a journey serves, and who was taken off it, in one order so that two changes wait for each other. */
const concernedBy = (returns: readonly string[] = [], before?: StoredJourney): OfCase[] =>
  [...new Set([...returns, ...(before?.returns ?? [])])].sort().map((caseRef) => ({ caseRef, right: 'return.journey' }));

/** Before it leaves, taking somebody off is a change of the journey, of which everybody on it hears. */
function stayedBehind(standing: CaseStanding | undefined, departsAt: Date, now: Date): CaseStanding {
  if (standing === undefined || departsAt > now)
    throw new FieldProblems([{ pointer: '#/noShow', rule: 'no-show', detail: 'must be a return of this journey, once that has left' }]);
  if (standing.departure !== null) throw new Problem('not-before-departure', 409, 'The departure of this return is on record.');
  return standing;
}

/** AL-27: every contact of every leg learns of the change, at once when somebody travels within 72 hours by either plan. */
function alertsOf(
  standings: readonly CaseStanding[],
  journeyId: string,
  version: number,
  departures: readonly Date[],
  now: Date,
): object[] {
  const near = departures.some((at) => at.getTime() - now.getTime() <= CRITICAL_BEFORE_TRAVEL_HOURS * HOUR_MS);
  const subject = `${journeyId.slice(-12)}.${String(version)}`;
  return standings.map((standing) => raised('AL-27', standing, { at: now, subject, ...(near ? { severity: 'critical' as const } : {}) }));
}

const planOf = ({ current }: CaseStanding, { transitCountries }: Pick<ReviewedPlan, 'transitCountries'>): ReviewedPlan => ({
  window: current?.window ?? null,
  destinationCountry: current?.destinationCountry ?? null,
  destinationRegion: current?.destinationRegion ?? null,
  transitCountries,
});

function hoursOf(journey: Omit<StoredJourney, 'organisation' | 'sealed' | 'key' | 'recordedAt' | 'route'>): JourneyHours {
  const { journeyId, version, departsAt, arrivesAt, cancelled, returns } = journey;
  return {
    journeyId,
    version,
    departsAt: departsAt.toISOString(),
    arrivesAt: arrivesAt.toISOString(),
    cancelled,
    returns: [...returns].sort(),
  };
}
