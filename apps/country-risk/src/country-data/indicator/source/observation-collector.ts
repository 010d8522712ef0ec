import { refused } from '../import-format.js';
import type { ParsedValue } from '../import-format.js';

export interface Observation {
  readonly country: string;
  /** Null for the whole country, or '?' for an unknown place in it. */
  readonly region: string | null;
  readonly indicator: string;
  readonly value: number | string;
  readonly provenance: Omit<ParsedValue, 'country' | 'region' | 'indicator' | 'value'>;
  readonly at: string;
}

/** A hostile table could give each row its own period. The largest real file, all years of UNDP, has 17 000 values. */
const MAX_VALUES = 60_000;
/** Limits the provenance text, which a table may repeat differently in each row. The UNDP file has 2 100 000 characters. */
const MAX_CHARACTERS = 10_000_000;
export const UNLOCATED = '?';

/** Collects the values of a file by place, indicator and period. */
export class ObservationCollector {
  private readonly byKey = new Map<string, Observation>();
  private characters = 0;

  get size(): number {
    return this.byKey.size;
  }

  /**
   * Adds a value. If it is a duplicate and duplicates are not allowed, returns the earlier value's position. Rejects a file with too many
   * values.
   */
  add(next: Observation, combine: 'sum' | 'worst' | undefined): { before: string } | undefined {
    const key = [next.country, next.region ?? '', next.indicator, next.provenance.referenceEnd].join(' ');
    const known = this.byKey.get(key);
    if (known === undefined) {
      if (this.byKey.size >= MAX_VALUES) throw refused(next.at, 'rows', `the file holds more than ${String(MAX_VALUES)} values`);
      this.characters += Object.values(next.provenance)
        .filter((value) => typeof value === 'string')
        .join('').length;
      if (this.characters > MAX_CHARACTERS)
        throw refused(next.at, 'text', `the sources of the values have more than ${String(MAX_CHARACTERS)} characters in all`);
      this.byKey.set(key, next);
      return undefined;
    }
    if (combine === undefined || typeof known.value !== 'number' || typeof next.value !== 'number') return { before: known.at };
    const value = combine === 'sum' ? known.value + next.value : Math.max(known.value, next.value);
    this.byKey.set(key, { ...next, value });
    return undefined;
  }

  /** Returns all observations, or only the newest period of each country and indicator. */
  observations(keep: 'all' | undefined): Observation[] {
    const all = [...this.byKey.values()];
    if (keep === 'all') return all;
    const newest = new Map<string, string>();
    // Regions use their country's newest period, even if they had no events in it.
    for (const { country, indicator, provenance } of all) {
      const key = `${country} ${indicator}`;
      if ((newest.get(key) ?? '') < provenance.referenceEnd) newest.set(key, provenance.referenceEnd);
    }
    return all.filter(({ country, indicator, provenance }) => newest.get(`${country} ${indicator}`) === provenance.referenceEnd);
  }
}
