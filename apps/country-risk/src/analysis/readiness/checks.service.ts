import { Injectable } from '@nestjs/common';
import { dayOf, editionWithTreaties, regionMismatchReason } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, invalidField, newId } from '@safeguard/platform';
import { CHECK_NAMES, CHECKS, recordOf } from '../../country/checks.js';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { ProfileService } from '../../country/profile.service.js';
import { CountryEventService } from '../../country-data/country-event/country-event.service.js';
import type { Warning } from '../../country-data/country-event/country-event.service.js';
import { IndicatorEntryService } from '../../country-data/indicator/indicator-entry.service.js';
import type { CountryEntry } from '../../country-data/indicator/indicator-entry.service.js';
import { ReviewService } from '../../review/review.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import type { DestinationChecksDto, EventCheckDto, RecordedChecksView } from './checks.dto.js';

/** Builds one indicator entry per answered check. It records that the check was made or, for treaties, how many are missing. */
function entriesOf(form: DestinationChecksDto, today: string): Omit<CountryEntry, 'country'>[] {
  const origin = { publisher: 'Analyst check', edition: today, referencePeriod: today, referenceEnd: today, licence: 'facts' };
  return CHECK_NAMES.flatMap((check) => {
    const answer = form[check];
    if (answer == null) return [];
    const entry = { ...origin, indicator: CHECKS[check].indicator, source: answer.source };
    if (check !== 'treaties' || form.treaties == null) return [{ ...entry, value: 'yes' }];
    const { notPartyTo, valueSeen } = form.treaties;
    const edition = editionWithTreaties(today, notPartyTo);
    return [{ ...entry, edition, value: String(notPartyTo.length), ...(valueSeen === undefined ? {} : { valueSeen }) }];
  });
}

/** Returns the regions that a finding names, or null for the whole country. */
function placesOf(check: string, { regions }: EventCheckDto, countries: readonly string[]): (string | null)[] {
  if (regions == null || regions.length === 0) return [null];
  const [country = '', ...others] = countries;
  const [detail] =
    others.length > 0
      ? ['must be left out for several countries']
      : regions.flatMap((region) => regionMismatchReason(country, region) ?? []);
  if (detail !== undefined) throw invalidField(`#/${check}/regions`, 'region', detail);
  return regions;
}

function warningsOf(form: DestinationChecksDto): Omit<Warning, 'country'>[] {
  return CHECK_NAMES.flatMap((check): Omit<Warning, 'country'>[] => {
    if (check === 'treaties') return [];
    const answer = form[check];
    if (answer == null || answer.finding === 'none') return [];
    const found = { flag: CHECKS[check].flag, value: answer.finding === 'confirmed' ? 'yes' : 'unknown', source: answer.source } as const;
    return placesOf(check, answer, form.countries).flatMap((region) => {
      // Naming a region of a confirmed crisis also answers whether the crisis reaches that region.
      const isReached = region !== null && found.flag === 'crisisEvent' && found.value === 'yes';
      return [{ ...found, region }, ...(isReached ? [{ ...found, region, flag: 'regionAffected' as const }] : [])];
    });
  });
}

/** Records the analyst's form as ordinary indicator entries and events. */
@Injectable()
export class ChecksService {
  constructor(
    private readonly transactions: Transactions,
    private readonly changes: ProfileChangeService,
    private readonly entries: IndicatorEntryService,
    private readonly events: CountryEventService,
    private readonly profiles: ProfileService,
    private readonly rulebooks: RulebookService,
    private readonly reviews: ReviewService,
    private readonly clock: Clock,
  ) {}

  /** Stores each check and its finding in one profile version per country, so that no review reads a check without its finding. */
  async record(caller: Caller, form: DestinationChecksDto): Promise<RecordedChecksView> {
    const { countries } = form;
    const forEachCountry = <T>(items: readonly T[]) => countries.flatMap((country) => items.map((item) => ({ ...item, country })));
    const entries = forEachCountry(entriesOf(form, dayOf(this.clock.now())));
    if (entries.length === 0) throw invalidField('#', 'no-check', `must answer at least one of ${CHECK_NAMES.join(', ')}`);
    const warnings = forEachCountry(warningsOf(form));
    return this.transactions.answer(caller, async (tx) => {
      const entryId = newId();
      const expiries = await this.expiriesOf(tx, form);
      let eventIds: string[] = [];
      let waitingImportId: string | null = null;
      const change = { cause: warnings.length > 0 ? 'event' : 'entry', by: caller };
      const changedCountries = await this.changes.change(tx, countries, change, async () => {
        waitingImportId = await this.entries.write(tx, caller, entryId, entries);
        eventIds = await this.events.recordWarnings(tx, caller, warnings);
      });
      await this.reviews.renewEndingOn(tx, expiries);
      return { entryId, changedCountries, eventIds, waitingImportId };
    });
  }

  /** Returns the days on which the checks that this form replaces would have expired. */
  private async expiriesOf(tx: Tx, form: DestinationChecksDto): Promise<{ country: string; day: string }[]> {
    const rulebook = await this.rulebooks.inForce(tx);
    const answered = CHECK_NAMES.filter((check) => form[check] != null);
    return [...(await this.profiles.current(tx, form.countries))].flatMap(([country, profile]) => {
      const reading = this.profiles.reading(profile, rulebook, dayOf(this.clock.now()), null);
      return answered.flatMap((check) => recordOf(reading, check) ?? []).map(({ staleOn }) => ({ country, day: staleOn }));
    });
  }
}
