import { Injectable } from '@nestjs/common';
import { dayOf, USUAL_CALENDAR } from '@safeguard/contracts';
import type { OrganisationCalendar, ServiceCode } from '@safeguard/contracts';
import { asSystem } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { FreeDays } from './free-days.js';
import type { Candidate, OfferedService } from './candidate.js';
import { servesPlace } from './suitability.js';
import { mustKeepAway } from './partner-eligibility.js';
import { changedSince, countersOf, countersSince, directoryVersion, readDirectory } from './partner-directory.queries.js';
import type { CandidateRow, CountedMonth } from './partner-directory.queries.js';

/** What is free may be known this late when a partner is chosen; at the confirmation the database decides. */
const COUNTERS_FRESH_MS = 1_000;
const FREED_PAUSE_MS = 60_000;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };
type KeptService = Mutable<OfferedService> & { readonly country: string };
interface Kept extends Candidate {
  lastTakenAt: string;
  readonly services: Map<ServiceCode, KeptService>;
}

/** Units held more than before, or less. */
export interface CounterChange {
  readonly serviceId: string;
  readonly units: number;
}

/** What is left of a service after somebody took of it. */
export interface TakenPlaces {
  readonly serviceId: string;
  readonly partnerId: string;
  readonly free: FreeDays;
}

interface Destination {
  readonly country: string | null;
  readonly region: string | null;
}

/**
 * The directory in memory, for matching hundreds of cases a second. A cheap look at `directory_version` in the caller's
 * transaction says when partners have changed, and which. What is free is read once for a destination, and then what has changed of it,
 * at most once a second.
 */
@Injectable()
export class PartnerDirectory {
  private version = '';
  private readonly byPartner = new Map<string, Kept[]>();
  private readonly byCountry = new Map<string, Map<string, Kept>>();
  private readonly byPlace = new Map<string, Kept>();
  private readonly byService = new Map<string, KeptService>();
  private readonly changedAt = new Set<string>();
  private readonly changedPartners = new Set<string>();
  private readonly freedAt = new Set<string>();
  private freedSaidAt = -Infinity;
  /** Destinations and partners of which it is known what is free. */
  private readonly destinations = new Set<string>();
  private readonly counted = new Set<string>();
  private countersReadTo = '';
  private countersReadAt = -Infinity;

  constructor(private readonly clock: Clock) {}

  /**
   * Makes sure that what `at` and `place` tell of these destinations is as the transaction sees it. `known`: the version, if the
   * caller has just read it. What is read serves everybody after, so it is never what one caller may see.
   */
  refresh(tx: Tx, needs: Iterable<Destination>, known: string | null = null): Promise<void> {
    return asSystem(tx, () => this.readOn(tx, needs, known));
  }

  private async readOn(tx: Tx, needs: Iterable<Destination>, known: string | null): Promise<void> {
    const version = known ?? (await directoryVersion(tx));
    if (version !== this.version) await this.follow(tx, version);
    const today = dayOf(this.clock.now());
    await this.countNew(tx, needs, today);
    if (this.countersReadTo !== '' && performance.now() - this.countersReadAt > COUNTERS_FRESH_MS) await this.countOn(tx, today);
  }

  at(country: string | null): Iterable<Candidate> {
    return country === null ? [] : (this.byCountry.get(country)?.values() ?? []);
  }

  /** What `refresh` has read last. */
  get currentVersion(): string {
    return this.version;
  }

  all(): readonly Candidate[] {
    return [...this.byPlace.values()];
  }

  /**
   * Countries where something changed since the last call, or where places were given back (said once a minute at most: each costs
   * a look at every request there that lacks somebody). Somebody may serve there now.
   */
  takeChanged(): string[] {
    const countries = new Set(this.changedAt);
    this.changedAt.clear();
    const now = this.clock.now().getTime();
    const elapsed = now - this.freedSaidAt;
    if (elapsed < 0 || elapsed >= FREED_PAUSE_MS) {
      for (const country of this.freedAt) countries.add(country);
      if (this.freedAt.size > 0) this.freedSaidAt = now;
      this.freedAt.clear();
    }
    return [...countries];
  }

  /** Partners whose terms changed since the last call: they may not be able to keep what they promised. */
  takeChangedPartners(): string[] {
    const partnerIds = [...this.changedPartners];
    this.changedPartners.clear();
    return partnerIds;
  }

  place(placeId: string): Candidate | undefined {
    return this.byPlace.get(placeId);
  }

  /** It must keep away from everybody, unlike one that has only run out of a paper. */
  isOut(partnerId: string): boolean {
    return (this.byPartner.get(partnerId) ?? []).some(mustKeepAway);
  }

  /** When the partner of this place works. */
  calendarAt(placeId: string): OrganisationCalendar {
    return this.place(placeId)?.calendar ?? USUAL_CALENDAR;
  }

  /** This process has just taken places: what is left on which days, as counted under the lock of the services. */
  took(left: readonly TakenPlaces[], at: Date): void {
    const lastTakenAt = at.toISOString().replace('Z', '000');
    for (const { serviceId, partnerId, free } of left) {
      const service = this.byService.get(serviceId);
      if (service !== undefined) service.free = new Map([...service.free, ...free]);
      for (const kept of this.byPartner.get(partnerId) ?? []) kept.lastTakenAt = lastTakenAt;
    }
  }

  /** This process has just moved what it holds, or let it go: the next to ask reads it. */
  moved(changes: readonly CounterChange[]): void {
    if (changes.length > 0) this.countersReadAt = -Infinity;
    for (const { serviceId, units } of changes) {
      const service = this.byService.get(serviceId);
      if (service !== undefined && units < 0) this.freedAt.add(service.country);
    }
  }

  private async follow(tx: Tx, version: string): Promise<void> {
    const { whole, partnerIds } = this.version === '' ? { whole: true, partnerIds: [] } : await changedSince(tx, this.version);
    const rows = whole || partnerIds.length > 0 ? await readDirectory(tx, whole ? null : partnerIds) : [];
    // Another request has read a later one meanwhile.
    if (this.version !== '' && BigInt(version) <= BigInt(this.version)) return;
    this.keep(rows, whole ? [...this.byPartner.keys()] : partnerIds);
    this.version = version;
  }

  /** Puts `rows` in the place of everything that was known of these partners. */
  private keep(rows: readonly CandidateRow[], partnerIds: readonly string[]): void {
    const fresh = new Map<string, Kept[]>();
    for (const row of rows) {
      const services = row.services.map((service) => [service.code, { ...service, country: row.country, free: new Map<string, readonly number[]>() }] as const); // prettier-ignore
      const kept: Kept = { ...row, services: new Map(services) };
      fresh.set(kept.partnerId, [...(fresh.get(kept.partnerId) ?? []), kept]);
    }
    for (const partnerId of new Set([...partnerIds, ...fresh.keys()])) {
      const [before, after] = [this.byPartner.get(partnerId) ?? [], fresh.get(partnerId) ?? []];
      if (termsOf(before) !== termsOf(after)) {
        this.changedPartners.add(partnerId);
        for (const { country } of [...before, ...after]) this.changedAt.add(country);
      }
      for (const each of before) this.forget(each);
      for (const each of after) this.add(each);
      if (after.length === 0) this.byPartner.delete(partnerId);
      else this.byPartner.set(partnerId, after);
      this.counted.delete(partnerId);
    }
    this.destinations.clear();
  }

  private forget({ placeId, country, services }: Kept): void {
    this.byPlace.delete(placeId);
    this.byCountry.get(country)?.delete(placeId);
    for (const { serviceId } of services.values()) this.byService.delete(serviceId);
  }

  private add(kept: Kept): void {
    this.byPlace.set(kept.placeId, kept);
    const there = this.byCountry.get(kept.country) ?? new Map<string, Kept>();
    this.byCountry.set(kept.country, there.set(kept.placeId, kept));
    for (const service of kept.services.values()) this.byService.set(service.serviceId, service);
  }

  /** Reads what is free at partners that serve these destinations, where nobody has asked for it yet. */
  private async countNew(tx: Tx, needs: Iterable<Destination>, today: string): Promise<void> {
    const destinations = new Map([...needs].map((need) => [`${need.country ?? ''} ${need.region ?? ''}`, need]));
    const uncounted = new Set<string>();
    for (const [key, need] of destinations) {
      if (this.destinations.has(key)) continue;
      for (const candidate of this.at(need.country)) {
        if (!this.counted.has(candidate.partnerId) && servesPlace(candidate, need)) uncounted.add(candidate.partnerId);
      }
    }
    if (uncounted.size > 0) {
      const { version } = this;
      const { readTo, months } = await countersOf(tx, [...uncounted], today);
      // Another request has followed a change meanwhile, which empties the counters of its partners.
      if (version !== this.version) return this.countNew(tx, destinations.values(), today);
      this.keepCounters(months);
      // Where this reading is older than what others have read, the next one begins there.
      if (this.countersReadTo === '' || BigInt(readTo) < BigInt(this.countersReadTo)) this.countersReadTo = readTo;
    }
    for (const partnerId of uncounted) this.counted.add(partnerId);
    for (const key of destinations.keys()) this.destinations.add(key);
  }

  private async countOn(tx: Tx, today: string): Promise<void> {
    const { readTo, months } = await countersSince(tx, this.countersReadTo, today);
    // Another request has read further meanwhile.
    if (BigInt(readTo) < BigInt(this.countersReadTo)) return;
    this.countersReadAt = performance.now();
    this.countersReadTo = readTo;
    this.keepCounters(months);
  }

  private keepCounters(months: readonly CountedMonth[]): void {
    for (const { serviceId, partnerId, month, free, lastTakenAt } of months) {
      const service = this.byService.get(serviceId);
      if (service !== undefined) service.free = new Map(service.free).set(month, free);
      for (const kept of this.byPartner.get(partnerId) ?? []) {
        if (lastTakenAt !== null && lastTakenAt > kept.lastTakenAt) kept.lastTakenAt = lastTakenAt;
      }
    }
  }
}

/** Everything of a partner that decides whom it serves, without what moves with every confirmation. */
function termsOf(places: readonly Kept[]): string {
  return JSON.stringify(
    places.map(({ services, lastTakenAt: _, ...partner }) => [
      partner,
      [...services].map(([code, { genders, mixed, excludes, places: units }]) => [code, genders, mixed, excludes, units]),
    ]),
  );
}
