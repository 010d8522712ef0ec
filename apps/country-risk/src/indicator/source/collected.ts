import { refused } from '../import-format.js';
import type { ParsedValue } from '../import-format.js';

export interface Observation {
  readonly country: string;
  /** null: the whole country; '?': somewhere in it. */
  readonly region: string | null;
  readonly indicator: string;
  readonly value: number | string;
  readonly provenance: Omit<ParsedValue, 'country' | 'region' | 'indicator' | 'value'>;
  readonly at: string;
}

/** A hostile table has a period for each of its rows. All years of UNDP, the most at hand, make 17 000. */
const MOST_VALUES = 60_000;
/** Of what the values say of their origin, which a table may give anew in each row. Those of UNDP have 2 100 000. */
const MOST_CHARACTERS = 10_000_000;
export const SOMEWHERE = '?';

/** The values of a file by place, indicator and period. */
export class Collected {
  private readonly byKey = new Map<string, Observation>();
  private characters = 0;

  get size(): number {
    return this.byKey.size;
  }

  /** Adds a value; answers where the one already there stands if there may be only one. Refuses a file with too many. */
  add(next: Observation, combine: 'sum' | 'worst' | undefined): { before: string } | undefined {
    const key = [next.country, next.region ?? '', next.indicator, next.provenance.referenceEnd].join(' ');
    const known = this.byKey.get(key);
    if (known === undefined) {
      if (this.byKey.size >= MOST_VALUES) throw refused(next.at, 'rows', `the file holds more than ${String(MOST_VALUES)} values`);
      this.characters += Object.values(next.provenance)
        .filter((value) => typeof value === 'string')
        .join('').length;
      if (this.characters > MOST_CHARACTERS)
        throw refused(next.at, 'text', `the sources of the values have more than ${String(MOST_CHARACTERS)} characters in all`);
      this.byKey.set(key, next);
      return undefined;
    }
    if (combine === undefined || typeof known.value !== 'number' || typeof next.value !== 'number') return { before: known.at };
    const value = combine === 'sum' ? known.value + next.value : Math.max(known.value, next.value);
    this.byKey.set(key, { ...next, value });
    return undefined;
  }

  /** All of them, or of each place and indicator the newest period. */
  observations(keep: 'all' | undefined): Observation[] {
    const all = [...this.byKey.values()];
    if (keep === 'all') return all;
    const newest = new Map<string, string>();
    // A region's figure is of its country's newest period: a year without events there is its newest too.
    for (const { country, indicator, provenance } of all) {
      const key = `${country} ${indicator}`;
      if ((newest.get(key) ?? '') < provenance.referenceEnd) newest.set(key, provenance.referenceEnd);
    }
    return all.filter(({ country, indicator, provenance }) => newest.get(`${country} ${indicator}`) === provenance.referenceEnd);
  }
}
