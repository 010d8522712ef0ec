import { createHash } from 'node:crypto';
import { Injectable, Logger } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { ProfileService } from '../../../country/profile.service.js';
import { RulebookService } from '../../../rulebook/rulebook.service.js';
import { IndicatorImportService } from '../indicator-import.service.js';
import { indicatorRules } from '../indicator-value.js';
import { figuresOf, figuresToLoad, SNAPSHOT_SOURCE } from './snapshot.js';
import type { Snapshot } from './snapshot.js';
import { snapshotImports } from './snapshot.queries.js';

/** Loads a snapshot as one import. Writes nothing when the stored figures are up to date. */
@Injectable()
export class SnapshotService {
  private readonly logger = new Logger('Snapshot');

  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly imports: IndicatorImportService,
    private readonly clock: Clock,
  ) {}

  async load(file: Buffer): Promise<void> {
    const figures = figuresOf(JSON.parse(file.toString()) as Snapshot);
    const values = await this.transactions.run(SYSTEM, async (tx) => {
      const { destination } = (await this.rulebooks.inForce(tx)).content;
      const stored = await this.profiles.realValues(tx, [...new Set(figures.map(({ country }) => country))]);
      const snapshots = await snapshotImports(tx);
      const marked = stored.map((value) => ({ ...value, isFromSnapshot: snapshots.has(value.importId) }));
      return figuresToLoad(figures, marked, indicatorRules(destination), dayOf(this.clock.now()));
    });
    if (values.length === 0) return;
    const checksum = createHash('sha256').update(file).digest('hex');
    const licence = [...new Set(values.map((value) => value.licence))].join('; ');
    const named = { publisher: 'Shipped snapshot', edition: checksum.slice(0, 12), licence };
    const parsed = { ...named, rowsRead: figures.length, missing: 0, leftOut: {}, notes: [], values, flags: [] };
    const changed = await this.imports.importShipped(SNAPSHOT_SOURCE, { parsed, checksum });
    this.logger.log({ figures: values.length, countries: changed.length }, 'country figures loaded from the shipped snapshot');
  }
}
