import { Injectable } from '@nestjs/common';
import { COUNTRIES, dayOf, isCountryCode, unreviewableRegionReason } from '@safeguard/contracts';
import { SEE_INCIDENTS } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, invalidField, Problem } from '@safeguard/platform';
import { RulebookService } from '../rulebook/rulebook.service.js';
import { countryListItem, countryView } from './country.dto.js';
import type { CountryListView, CountryQuery, CountryView, LevelHistoryView } from './country.dto.js';
import { lacksRegionalFigures } from './destination-level.js';
import { IncidentService } from './incident.service.js';
import { levelHistory } from './level-history.js';
import { latestDailyProfiles } from './profile.queries.js';
import { readProfile, UNKNOWN_DESTINATION } from './profile.js';
import { ProfileService } from './profile.service.js';

/** Limits how many versions are read, because each one holds all of a country's data. */
const VERSIONS_READ = 60;

/** Returns the code if it is an upper-case ISO 3166-1 code, and throws a 404 problem otherwise. */
export function countryCode(code: string): string {
  if (!isCountryCode(code)) throw new Problem('not-found', 404, 'There is no country with this ISO 3166-1 alpha-2 code.');
  return code;
}

@Injectable()
export class CountryService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly incidents: IncidentService,
    private readonly clock: Clock,
  ) {}

  async list(): Promise<CountryListView> {
    const today = dayOf(this.clock.now());
    return this.transactions.run(SYSTEM, async (tx) => {
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      const profiles = await this.profiles.all(tx);
      const items = COUNTRIES.map(([country]) => {
        const snapshot = profiles.get(country) ?? { ...UNKNOWN_DESTINATION, country };
        return countryListItem(country, snapshot, readProfile(snapshot, destination, today, null));
      });
      return { items };
    });
  }

  async levels(code: string): Promise<LevelHistoryView> {
    const country = countryCode(code);
    return this.transactions.run(SYSTEM, async (tx) => {
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      return { items: levelHistory(await latestDailyProfiles(tx, country, VERSIONS_READ), destination, dayOf(this.clock.now())) };
    });
  }

  async read(caller: Caller, code: string, query: CountryQuery): Promise<CountryView> {
    const country = countryCode(code);
    const region = query.region ?? null;
    const detail = unreviewableRegionReason(region);
    if (detail !== null) throw invalidField('?region', 'region', detail);
    if (region !== null && !region.startsWith(`${country}-`)) {
      throw new Problem('not-found', 404, 'The region is not in this country. Use one of its ISO 3166-2 codes.');
    }
    const today = query.asOf ?? dayOf(this.clock.now());
    return this.transactions.run(SYSTEM, async (tx) => {
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      const end = query.asOf === undefined ? this.clock.now() : new Date(`${query.asOf}T23:59:59.999Z`);
      const snapshot = await this.profiles.at(tx, country, end);
      const reading = readProfile(snapshot, destination, today, region);
      const view = countryView(country, snapshot, reading, destination, { region, today });
      if (region === null && lacksRegionalFigures(reading.dimensions, destination, reading.read)) view.regionalSource = 'ucdp-events';
      if (caller.roles.some((role) => SEE_INCIDENTS.includes(role))) view.incidents = await this.incidents.of(tx, country, today);
      return view;
    });
  }
}
