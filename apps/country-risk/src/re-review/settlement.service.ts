import { Injectable } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Portions } from '@safeguard/platform';
import { SettlementRecordService } from '../country/settlement-record.service.js';
import type { Unsettled } from '../country/settlement.js';
import { ComparisonService } from './comparison.service.js';
import type { Compared } from './comparison.service.js';
import type { OutdatedPart } from './outdated-group.js';
import { RenewingService, STEP } from './renewing.service.js';

/** A destination being settled: compared once, then reviewed again in parts. */
interface Settling {
  readonly version: number;
  readonly compared: Promise<{ readonly parts: OutdatedPart[]; readonly until: string | null }>;
  underWay: number;
  isIncomplete: boolean;
}

function partsOf({ leadingThere, passing }: Compared, version: number): OutdatedPart[] {
  const parts = (cause: OutdatedPart['cause'], caseRefs: readonly string[]): OutdatedPart[] =>
    Array.from({ length: Math.ceil(caseRefs.length / STEP) }, (_, index) => ({
      ...{ cause, version },
      caseRefs: caseRefs.slice(index * STEP, (index + 1) * STEP),
    }));
  return [...parts('profile-changed', leadingThere), ...parts('crisis-on-the-way', passing)];
}

/**
 * Brings the reviews of a destination up to date with its profile. When nothing is left to review again the destination is settled: one row
 * says so for every return to it. Whoever stops before has settled nothing, and what was reviewed meanwhile is found current.
 */
@Injectable()
export class SettlementService {
  private readonly settling = new Map<string, Settling>();

  constructor(
    private readonly transactions: Transactions,
    private readonly record: SettlementRecordService,
    private readonly comparisons: ComparisonService,
    private readonly renewing: RenewingService,
  ) {}

  /** An import changes every country, and most have no return: those are settled together. @returns the others. */
  async settleThoseWithoutReturns(destinations: readonly Unsettled[]): Promise<readonly Unsettled[]> {
    const fresh = destinations.filter(({ country }) => !this.settling.has(country));
    if (fresh.length < 2) return destinations;
    const empty = await this.comparisons.withoutReturns(fresh);
    const settled = new Set(await this.transactions.run(SYSTEM, (tx) => this.record.settleMany(tx, empty)));
    return destinations.filter(({ country }) => !settled.has(country));
  }

  /** Takes the next part of it. @returns how much was done; 0 = it is in other hands. Throws after the last part where a case could not be reviewed. */
  async step(destination: Unsettled, portions: Portions): Promise<number> {
    const { country } = destination;
    const settling = this.begun(destination);
    settling.underWay += 1;
    let done = 0;
    try {
      const { parts, until } = await settling.compared;
      const part = parts.shift();
      if (part !== undefined) {
        const { cases, isIncomplete } = await this.renewing.step(part, portions);
        done = cases;
        settling.isIncomplete ||= isIncomplete;
      }
      if (parts.length > 0 || settling.underWay > 1 || this.settling.get(country) !== settling) return done;
      this.settling.delete(country);
      if (settling.isIncomplete) throw new Error('a destination stays unsettled for a case that could not be reviewed again');
      await this.transactions.run(SYSTEM, (tx) => this.record.settle(tx, destination, until));
      return done + 1;
    } catch (error) {
      if (this.settling.get(country) === settling) this.settling.delete(country);
      throw error;
    } finally {
      settling.underWay -= 1;
    }
  }

  private begun(destination: Unsettled): Settling {
    const { country, version } = destination;
    const known = this.settling.get(country);
    if (known?.version === version) return known;
    const compared = this.comparisons.compare(destination).then((found) => ({ parts: partsOf(found, version), until: found.until }));
    const settling = { version, compared, underWay: 0, isIncomplete: false };
    this.settling.set(country, settling);
    return settling;
  }
}
