import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { dayOf } from '@safeguard/contracts';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { CountryRiskConfig } from '../../country-risk.config.js';
import { valueStaleOn } from '../../country/dimension-level.js';
import { isInvented } from '../../country/invented-values.js';
import { ProfileService } from '../../country/profile.service.js';
import { RulebookService } from '../../rulebook/rulebook.service.js';
import { refused } from './import-format.js';
import type { ParsedEdition } from './import-format.js';
import { indicatorRules } from './indicator-value.js';
import { readFile } from './source/read-file.loader.js';
import type { Given } from './source/read-period.js';
import { SourcesService } from './sources.service.js';

export interface ReadingProgress {
  readonly rows: number;
  readonly bytes: number;
}
export interface ReadEdition {
  readonly parsed: ParsedEdition;
  /** SHA-256 of the file. */
  readonly checksum: string;
}

/**
 * Reads a publisher's file using its source description and the rulebook in force, without changing anything. Throws `RefusedImport` if the
 * file breaks a rule.
 */
@Injectable()
export class ReadingService {
  constructor(
    private readonly transactions: Transactions,
    private readonly rulebooks: RulebookService,
    private readonly profiles: ProfileService,
    private readonly sources: SourcesService,
    private readonly clock: Clock,
    private readonly config: CountryRiskConfig,
  ) {}

  async read(
    name: string,
    given: Given,
    bytes: AsyncIterable<Uint8Array>,
    onProgress: (progress: ReadingProgress) => void = () => undefined,
  ): Promise<ReadEdition> {
    const today = dayOf(this.clock.now());
    const { rules, values } = await this.transactions.run(SYSTEM, async (tx) => ({
      rules: (await this.rulebooks.inForce(tx)).content.destination,
      values: [...(await this.profiles.all(tx)).entries()],
    }));
    const source = this.sources.get(name, rules);
    const indicators = indicatorRules(rules);
    const onFile = new Map<string, number>();
    for (const counted of new Set((source.values ?? []).flatMap(({ per }) => (per === undefined ? [] : [per.indicator])))) {
      for (const [country, snapshot] of values) {
        const value = snapshot.indicators.find((one) => one.indicator === counted && one.region === null);
        const months = indicators.get(counted)?.staleAfterMonths ?? 0;
        if (typeof value?.value === 'number' && today < valueStaleOn(value, months)) onFile.set(`${counted} ${country}`, value.value);
      }
    }
    const hash = createHash('sha256');
    let size = 0;
    const counted = (async function* () {
      for await (const chunk of bytes) {
        hash.update(chunk);
        size += chunk.length;
        yield chunk;
      }
    })();
    const parsed = await readFile(
      source,
      counted,
      {
        today,
        given,
        rules,
        codes: this.sources.codes,
        regions: this.sources.regions,
        onFile: (indicator, country) => onFile.get(`${indicator} ${country}`),
      },
      (rows) => {
        onProgress({ rows, bytes: size });
      },
    );
    if (this.config.COUNTRY_RISK_DEMONSTRATION !== 'true' && parsed.values.some(isInvented))
      throw refused('file', 'invented', 'holds invented values (publisher "demonstration"), which count only in demonstration mode');
    return { parsed, checksum: hash.digest('hex') };
  }
}
