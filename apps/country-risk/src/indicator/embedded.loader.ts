import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { Injectable, Logger } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { Clock } from '@safeguard/platform';
import { CountryRiskConfig } from '../country-risk.config.js';
import { shippedRulebook } from '../rulebook/load-rulebook.js';
import { IndicatorImportService } from './indicator-import.service.js';
import { ReadingService } from './reading.service.js';
import type { Given } from './source/read-period.js';

/** Takes in what ships with the program: the openly licensed INFORM edition, and for demonstrations invented values marked as such. */
@Injectable()
export class EmbeddedLoader {
  private readonly logger = new Logger('EmbeddedData');

  constructor(
    private readonly config: CountryRiskConfig,
    private readonly reading: ReadingService,
    private readonly imports: IndicatorImportService,
    private readonly clock: Clock,
  ) {}

  async takeIn(): Promise<void> {
    await this.take('analyst-table', 'inform-risk-2025-v070.csv', {});
    if (this.config.COUNTRY_RISK_DEMONSTRATION !== 'true') return;
    // Taken anew each month: a demonstration that runs for long does not go stale.
    const month = dayOf(this.clock.now()).slice(0, 7);
    await this.take('demonstration', 'demonstration-indicators.csv', { asOf: `${month}-01` });
    this.logger.warn('demonstration indicators are loaded: they are invented, nobody may be returned by them');
  }

  private async take(source: string, file: string, given: Given): Promise<void> {
    const bytes = readFileSync(join(dirname(shippedRulebook()), 'embedded', file));
    const changed = await this.imports.takeIn(source, await this.reading.read(source, given, Readable.from([bytes])));
    if (changed.length > 0) this.logger.log({ source, countries: changed.length }, 'embedded indicators taken in');
  }
}
