import { Readable } from 'node:stream';
import { Injectable, Logger } from '@nestjs/common';
import { dayOf, inventedDataIgnored } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { DEMONSTRATION, isInvented } from '../../country/invented-values.js';
import { ProfileChangeService } from '../../country/profile-change.service.js';
import { ProfileService } from '../../country/profile.service.js';
import { IndicatorImportService } from './indicator-import.service.js';
import { ReadingService } from './reading.service.js';

/** Adds invented values to country profiles in a demonstration, and keeps them out of profiles in real use. */
@Injectable()
export class DemonstrationService {
  private readonly logger = new Logger('Demonstration');

  constructor(
    private readonly transactions: Transactions,
    private readonly reading: ReadingService,
    private readonly imports: IndicatorImportService,
    private readonly profiles: ProfileService,
    private readonly changes: ProfileChangeService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** The values are dated the first of the current month, so a long-running demonstration never goes stale. */
  async fillGaps(file: Buffer): Promise<void> {
    const asOf = `${dayOf(this.clock.now()).slice(0, 7)}-01`;
    const read = await this.reading.read(DEMONSTRATION, { asOf }, Readable.from([file]));
    const changed = await this.imports.importShipped(DEMONSTRATION, read);
    // If this month's file is already stored, rebuild the profiles anyway, because real figures may have gone stale since.
    const countries = read.parsed.values.map(({ country }) => country);
    if (changed.length === 0) await this.transactions.run(SYSTEM, (tx) => this.recompose(tx, countries));
    this.logger.warn('demonstration mode: invented values fill gaps in the country data, and nobody may be returned on them');
  }

  /** Creates profile versions without invented values, which causes every open return to those countries to be reviewed again. */
  async dropInvented(): Promise<void> {
    const countries = await this.transactions.run(SYSTEM, async (tx) => {
      const holding = [...(await this.profiles.all(tx))].filter(([, { indicators }]) => indicators.some(isInvented));
      if (holding.length === 0) return [];
      const changed = await this.recompose(
        tx,
        holding.map(([country]) => country),
      );
      if (changed.length > 0) await this.outbox.add(tx, [inventedDataIgnored('indicators', this.clock.now())]);
      return changed;
    });
    if (countries.length > 0)
      this.logger.warn({ countries }, 'invented indicators from a demonstration no longer count; open returns are reviewed again');
  }

  private recompose(tx: Tx, countries: readonly string[]): Promise<string[]> {
    return this.changes.change(tx, countries, { cause: DEMONSTRATION, by: SYSTEM }, () => Promise.resolve());
  }
}
