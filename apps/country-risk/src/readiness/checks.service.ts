import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { Transactions } from '@safeguard/persistence';
import { Clock, FieldProblems, newId } from '@safeguard/platform';
import { CHECK_NAMES, CHECKS } from '../country/checks.js';
import { ProfileChangeService } from '../country/profile-change.service.js';
import { CountryEventService } from '../country-event/country-event.service.js';
import type { Warning } from '../country-event/country-event.service.js';
import { IndicatorEntryService } from '../indicator/indicator-entry.service.js';
import type { CountryEntry } from '../indicator/indicator-entry.service.js';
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
      let eventIds: string[] = [];
      const change = { cause: warnings.length > 0 ? 'event' : 'entry', by: caller };
      const changedCountries = await this.changes.change(tx, countries, change, async () => {
        await this.entries.write(tx, caller, entryId, entries);
        eventIds = await this.events.warn(tx, caller, warnings);
      });
      return { entryId, changedCountries, eventIds };
    });
  }
}
