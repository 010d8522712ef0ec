import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Injectable } from '@nestjs/common';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { shippedRulebook } from '../../rulebook/load-rulebook.js';
import { DemonstrationService } from './demonstration.service.js';
import { SnapshotService } from './snapshot/snapshot.service.js';

export const embeddedFile = (name: string): Buffer => readFileSync(join(dirname(shippedRulebook()), 'embedded', name));

/**
 * Loads the data that ships with the product: the real snapshot and, only in a demonstration, invented values that fill the snapshot's
 * gaps.
 */
@Injectable()
export class EmbeddedLoader {
  constructor(
    private readonly config: CountryRiskConfig,
    private readonly snapshot: SnapshotService,
    private readonly demonstration: DemonstrationService,
  ) {}

  async load(): Promise<void> {
    const isDemonstration = this.config.COUNTRY_RISK_DEMONSTRATION === 'true';
    if (!isDemonstration) await this.demonstration.dropInvented();
    if (this.config.COUNTRY_RISK_SNAPSHOT === 'true') await this.snapshot.load(embeddedFile('snapshot.json'));
    if (isDemonstration) await this.demonstration.fillGaps(embeddedFile('demonstration-indicators.csv'));
  }
}
