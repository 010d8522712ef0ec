import { Injectable } from '@nestjs/common';
import { COUNTRIES, dayOf } from '@safeguard/contracts';
import type { Caller } from '@safeguard/identity';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { UNKNOWN_DESTINATION } from '../../country/profile.js';
import { ProfileService } from '../../country/profile.service.js';
import { SourcesService } from '../../country-data/indicator/sources.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { byUrgency, destinationReadiness } from './destination-readiness.js';
import { EditionExtensionService } from './edition-extension.service.js';
import { expiryOutlook } from './expiry-outlook.js';
import { openReturnsOfCountries } from './open-returns.queries.js';
import type { ReadinessView } from './readiness.dto.js';

/** What each destination lacks, or will soon lack, for returns to be reviewed on complete data. */
@Injectable()
export class ReadinessService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly extensions: EditionExtensionService,
    private readonly sources: SourcesService,
    private readonly clock: Clock,
  ) {}

  async read(caller: Caller): Promise<ReadinessView> {
    const today = dayOf(this.clock.now());
    return this.transactions.run(SYSTEM, async (tx) => {
      const rulebook = await this.rulebooks.inForce(tx);
      const profiles = await this.profiles.all(tx);
      const returns = await openReturnsOfCountries(tx);
      const destinations = COUNTRIES.map(([country]) => {
        const profile = profiles.get(country) ?? UNKNOWN_DESTINATION;
        const reading = this.profiles.reading(profile, rulebook, today, null);
        const open = returns.get(country) ?? { openReturns: 0, transitReturns: 0 };
        return destinationReadiness({ country, profile, reading }, open, rulebook.content.destination, today);
      });
      const readable = [...profiles].map(([country, profile]) => ({
        country,
        readOn: (day: string) => this.profiles.reading(profile, rulebook, day, null),
      }));
      const outlook = expiryOutlook(readable, this.sources.list(), today);
      return { asOf: today, outlook, destinations: destinations.sort(byUrgency), editions: await this.extensions.list(tx, caller) };
    });
  }
}
