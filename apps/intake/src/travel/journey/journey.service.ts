import { Injectable } from '@nestjs/common';
import { isShown } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { notFound, requireVisibleCase } from '../../case/act/roles-on-case.service.js';
import { IdentityVault, unlessLost } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseVault } from '../../vault/identity-vault/identity-vault.service.js';
import type { CaseSnapshot } from '../../case/state/case-snapshot.js';
import { storedLeg, withoutReceiver } from './itinerary.js';
import type { StoredLeg, DisclosedLeg } from './itinerary.js';
import { findJourney, journeysOf, journeysServing, journeyTaken, travelFactsOf } from './journey.queries.js';
import type { StoredJourney } from './journey.queries.js';
import type { ReviewedPlan, Route } from './route.js';

/** A journey without its legs, which name the receivers and must not appear in stored responses to writes. */
export interface JourneyTimetable {
  readonly journeyId: string;
  readonly version: number;
  readonly departsAt: string;
  readonly arrivesAt: string;
  readonly cancelled: boolean;
  readonly returns: readonly string[];
}

/** A journey with its legs. Names and phone numbers are included only for users who need them. */
export interface DisclosedJourney extends JourneyTimetable {
  readonly legs: readonly DisclosedLeg[];
}

/** The journey data that the departure guards use. */
export interface TakenJourney extends JourneyTimetable {
  readonly route: Route | null;
  /** When the journey was last planned or changed. */
  readonly recordedAt: Date;
  readonly contactsStatedAt: Date;
}

/** Returns the encryption label for the legs of one journey version and for their key. */
export const journeyLabelOf = ({ journeyId, version }: Pick<JourneyTimetable, 'journeyId' | 'version'>) =>
  `journey:${journeyId}:${String(version)}` as const;

/** Reads journeys. A journey serves one or more returns and is not part of any revision (docs/concepts/departure.md). */
@Injectable()
export class JourneyService {
  constructor(
    private readonly transactions: Transactions,
    private readonly vault: IdentityVault,
    private readonly clock: Clock,
  ) {}

  /**
   * Returns the journey, with the receivers' numbers for users who may have to call them. The access is logged on every return of the
   * journey.
   */
  read(caller: Caller, journeyId: string, purpose: string): Promise<DisclosedJourney> {
    return this.transactions.run(caller, async (tx) => {
      const journey = await findJourney(tx, journeyId);
      const [served] = journey?.returns ?? [];
      if (journey === undefined || served === undefined) throw notFound();
      const seesReceiver = isShown('journey.receiver', (await requireVisibleCase(tx, caller, served, 'return.read')).roles);
      const action = seesReceiver ? 'return.read-identity' : 'return.read';
      const entries = journey.returns.map((subject) => ({ action, caller, subject, detail: { purpose, what: 'journey' } }));
      await recordAudit(tx, entries, this.clock.now());
      const legs = await this.legsOf(journey);
      return { ...timetableOf(journey), legs: seesReceiver ? legs : legs.map(withoutReceiver) };
    });
  }

  /** Returns the times and routes of the journeys that currently serve a return, earliest departure first. */
  async takenBy(tx: Tx, returnId: string): Promise<TakenJourney[]> {
    return (await journeysOf(tx, returnId)).map((journey) => ({
      ...timetableOf(journey),
      route: journey.route,
      recordedAt: journey.recordedAt,
      contactsStatedAt: journey.contactsStatedAt,
    }));
  }

  /** Returns the times of the journey that the person left on, or else of all booked journeys. */
  async timesOf(tx: Tx, { returnId, departure }: CaseSnapshot): Promise<Pick<StoredJourney, 'journeyId' | 'departsAt' | 'arrivesAt'>[]> {
    const journeys = await journeysServing(tx, returnId, departure?.journeyId);
    return journeys.map(({ journeyId, departsAt, arrivesAt }) => ({ journeyId, departsAt, arrivesAt }));
  }

  /** Whether the return is on a journey that its own authority planned, which no other authority could change. */
  async isOnOwnJourney(tx: Tx, { returnId, organisation }: CaseSnapshot): Promise<boolean> {
    return (await journeysOf(tx, returnId)).some((journey) => journey.organisation === organisation);
  }

  /** Returns the route and travel dates of the current revision. */
  async reviewedPlan(tx: Tx, snapshot: CaseSnapshot): Promise<ReviewedPlan> {
    return planOf(snapshot, await travelFactsOf(tx, snapshot.returnId));
  }

  /**
   * Returns the versions of the return's journeys, and `open`, which decrypts their legs and must be called after the transaction. With
   * `taken`, returns only that journey, because the person is not expected on any other.
   */
  async serving(
    tx: Tx,
    returnId: string,
    taken: string | null = null,
  ): Promise<{ readonly versions: [string, number][]; readonly open: () => Promise<DisclosedJourney[]> }> {
    const journeys = await journeysServing(tx, returnId, taken);
    const open = async (): Promise<DisclosedJourney[]> => {
      if (journeys.length === 0) return [];
      const vault = await this.vault.openCase(returnId);
      return journeys.map((journey) => ({ ...timetableOf(journey), legs: this.legsIn(vault, journey) }));
    };
    return { versions: journeys.map(({ journeyId, version }) => [journeyId, version]), open };
  }

  /**
   * Returns a function that decrypts the journeys for the person's data export: their current journeys and the journey on which they
   * departed. Journeys from which the person was removed are omitted, because the person may be a danger to the other travellers.
   */
  async forSubjectExport(tx: Tx, returnId: string, leftOn: string | null): Promise<() => Promise<object[]>> {
    const planned = await journeysOf(tx, returnId);
    const taken = leftOn === null ? [] : await journeyTaken(tx, returnId, leftOn);
    const journeys = [...taken, ...planned.filter(({ journeyId }) => journeyId !== leftOn)];
    return async () => {
      if (journeys.length === 0) return [];
      const vault = await this.vault.openCase(returnId);
      return journeys.map((journey) => {
        const legs = unlessLost(() => this.legsIn(vault, journey));
        return { ...timetableOf(journey), ...(legs === undefined ? { legs: [], unreadable: true } : { legs }) };
      });
    };
  }

  /** Decrypts the legs with the key of any return on the journey. The legs become unreadable once the last of those returns is erased. */
  async legsOf(journey: StoredJourney): Promise<readonly DisclosedLeg[]> {
    return journey.key === null ? [] : this.legsIn(await this.vault.openCase(journey.key.returnId), journey);
  }

  legsIn(
    vault: CaseVault,
    { journeyId, version, sealed, key }: Pick<StoredJourney, 'journeyId' | 'version' | 'sealed' | 'key'>,
  ): readonly DisclosedLeg[] {
    if (key === null) return [];
    const place = journeyLabelOf({ journeyId, version });
    const own = vault.decrypt(place, Buffer.from(key.sealed, 'base64'));
    return (this.vault.decryptRow(Buffer.from(own.key, 'base64'), place, sealed) as readonly StoredLeg[]).map(storedLeg);
  }
}

export const planOf = ({ current }: CaseSnapshot, { transitCountries }: Pick<ReviewedPlan, 'transitCountries'>): ReviewedPlan => ({
  window: current?.window ?? null,
  destinationCountry: current?.destinationCountry ?? null,
  destinationRegion: current?.destinationRegion ?? null,
  transitCountries,
});

export function timetableOf(journey: Pick<StoredJourney, keyof JourneyTimetable>): JourneyTimetable {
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
