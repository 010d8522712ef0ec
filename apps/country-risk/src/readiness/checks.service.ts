import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, newId } from '@safeguard/platform';
import { CHECK_NAMES, CHECKS, recordOf } from '../country/checks.js';
import { ProfileChangeService } from '../country/profile-change.service.js';
import { ProfileService } from '../country/profile.service.js';
import { CountryEventService } from '../country-event/country-event.service.js';
import type { Warning } from '../country-event/country-event.service.js';
import { IndicatorEntryService } from '../indicator/indicator-entry.service.js';
import type { CountryEntry } from '../indicator/indicator-entry.service.js';
import { ReviewService } from '../review/review.service.js';
import { RulebookService } from '../rulebook/rulebook.service.js';
import type { DestinationChecksDto, RecordedChecksView } from './checks.dto.js';

/** One entry per answered check: a look-up, or the number of missing treaties. */
function entriesOf(form: DestinationChecksDto, today: string): Omit<CountryEntry, 'country'>[] {
  const origin = { publisher: 'Analyst check', edition: today, referencePeriod: today, referenceEnd: today, licence: 'facts' };
  return CHECK_NAMES.flatMap((check) => {
    const answer = form[check];
    if (answer == null) return [];
    const entry = { ...origin, indicator: CHECKS[check].indicator, source: answer.source };
    if (check !== 'treaties' || form.treaties == null) return [{ ...entry, value: 'yes' }];
    const { notPartyTo, valueSeen } = form.treaties;
    const edition = notPartyTo.length === 0 ? today : `${today}, not a party to ${notPartyTo.join(', ')}`;
    return [{ ...entry, edition, value: String(notPartyTo.length), ...(valueSeen === undefined ? {} : { valueSeen }) }];
  });
}

function warningsOf(form: DestinationChecksDto): Omit<Warning, 'country'>[] {
  return CHECK_NAMES.flatMap((check): Omit<Warning, 'country'>[] => {
    if (check === 'treaties') return [];
    const answer = form[check];
    if (answer == null || answer.finding === 'none') return [];
    return [{ flag: CHECKS[check].flag, value: answer.finding === 'confirmed' ? 'yes' : 'unknown', source: answer.source }];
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

  /** One profile version per country holds a check together with its finding, so no review sees the check alone. */
  async record(caller: Caller, form: DestinationChecksDto): Promise<RecordedChecksView> {
    const { countries } = form;
    const forEachCountry = <T>(items: readonly T[]) => countries.flatMap((country) => items.map((item) => ({ ...item, country })));
    const entries = forEachCountry(entriesOf(form, dayOf(this.clock.now())));
    if (entries.length === 0)
      throw new FieldProblems([{ pointer: '#', rule: 'no-check', detail: `must answer at least one of ${CHECK_NAMES.join(', ')}` }]);
    const warnings = forEachCountry(warningsOf(form));
    return this.transactions.answer(caller, async (tx) => {
      const entryId = newId();
      const expiries = await this.expiriesOf(tx, form);
      let eventIds: string[] = [];
      const change = { cause: warnings.length > 0 ? 'event' : 'entry', by: caller };
      const changedCountries = await this.changes.change(tx, countries, change, async () => {
        await this.entries.write(tx, caller, entryId, entries);
        eventIds = await this.events.warn(tx, caller, warnings);
      });
      await this.reviews.renewEndingOn(tx, expiries);
      return { entryId, changedCountries, eventIds };
    });
  }

  /** When the checks that this form replaces would have expired. */
  private async expiriesOf(tx: Tx, form: DestinationChecksDto): Promise<{ country: string; day: string }[]> {
    const rulebook = await this.rulebooks.inForce(tx);
    const answered = CHECK_NAMES.filter((check) => form[check] != null);
    return [...(await this.profiles.current(tx, form.countries))].flatMap(([country, profile]) => {
      const reading = this.profiles.reading(profile, rulebook, dayOf(this.clock.now()), null);
      return answered.flatMap((check) => recordOf(reading, check) ?? []).map(({ staleOn }) => ({ country, day: staleOn }));
    });
  }
}
