import type { Origin } from '../../../country/dimension-level.js';
import type { IndicatorRules } from '../indicator-value.js';
import type { ParsedValue } from '../import-format.js';

/** The source under which loaded snapshots are listed among the imports. */
export const SNAPSHOT_SOURCE = 'snapshot';

export type Figure = ParsedValue & { readonly origin: Origin };

/** Figures of one indicator that share their provenance, by ISO 3166-1 alpha-2 code. */
export interface Series extends Omit<Figure, 'country' | 'region' | 'value'> {
  readonly values: Readonly<Record<string, number | string>>;
}

/** The country figures that ship with the product (embedded/snapshot.json). */
export interface Snapshot {
  /** The files from which the snapshot was made. */
  readonly files: readonly { readonly file: string; readonly sha256: string }[];
  readonly series: readonly Series[];
}

export const keyOf = ({ country, indicator }: Pick<ParsedValue, 'country' | 'indicator'>): string => `${country} ${indicator}`;

export const figuresOf = ({ series }: Snapshot): Figure[] =>
  series.flatMap(({ values, ...provenance }) =>
    Object.entries(values).map(([country, value]) => ({ ...provenance, country, region: null, value })),
  );

/** Groups figures into series. They are sorted, so that the same figures always give the same file. */
export function seriesOf(figures: readonly Figure[]): Series[] {
  const series = new Map<string, Series & { values: Record<string, number | string> }>();
  for (const figure of figures.toSorted((a, b) => (a.country < b.country ? -1 : 1))) {
    const { indicator, referenceEnd, referencePeriod, publisher, edition, licence, origin, source } = figure;
    const provenance = { indicator, referenceEnd, referencePeriod, publisher, edition, licence, origin, source };
    const key = JSON.stringify(provenance);
    const one = series.get(key) ?? { ...provenance, values: {} };
    one.values[figure.country] = figure.value;
    series.set(key, one);
  }
  return [...series].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
}

/**
 * Returns the figures to load: figures for a later period than the stored value, and corrections of an earlier snapshot. An analyst's value
 * for the same or a later period remains in use.
 */
export function figuresToLoad(
  figures: readonly Figure[],
  stored: readonly (ParsedValue & { readonly isFromSnapshot: boolean })[],
  indicators: IndicatorRules,
  today: string,
): Figure[] {
  const inUse = new Map(stored.filter(({ region }) => region === null).map((value) => [keyOf(value), value]));
  const analystsHave = (key: string, referenceEnd: string): boolean => {
    const known = inUse.get(key);
    return known !== undefined && !known.isFromSnapshot && known.referenceEnd >= referenceEnd;
  };
  return figures.filter((figure) => {
    const { country, indicator, referenceEnd, value, edition } = figure;
    if (referenceEnd > today || !indicators.has(indicator)) return false;
    // A rate calculated from the snapshot's count must not lower the risk level set by an analyst's count.
    const counts = [...indicators.values()].filter(({ confirm }) => confirm?.indicator === indicator).map(({ code }) => code);
    if ([indicator, ...counts].some((code) => analystsHave(keyOf({ country, indicator: code }), referenceEnd))) return false;
    const known = inUse.get(keyOf(figure));
    if (known === undefined || known.referenceEnd < referenceEnd) return true;
    return known.referenceEnd === referenceEnd && (known.value !== value || known.edition !== edition);
  });
}
