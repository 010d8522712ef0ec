import type { IndicatorValue } from '../country/dimension-level.js';
import { isInvented } from '../country/invented-values.js';
import type { ParsedValue } from './import-format.js';

export interface ValueDifference {
  readonly country: string;
  readonly region: string | null;
  readonly indicator: string;
  /** Only of an indicator that analysts added. */
  readonly title?: string;
  /** null: there was none. */
  readonly from: { readonly value: number | string; readonly edition: string; readonly referenceEnd: string } | null;
  readonly to: { readonly value: number | string; readonly edition: string; readonly referenceEnd: string };
  /** Of an older period than the value in use: kept for the record, changes no profile. */
  readonly older: boolean;
}

/** What an edition would change: each of its values beside the one in use. The same value of the same period is left out, whatever its edition is called. */
export function diffEditions(
  current: readonly (IndicatorValue & { readonly country: string })[],
  next: readonly ParsedValue[],
): ValueDifference[] {
  const keyOf = (value: { country: string; region: string | null; indicator: string }): string =>
    `${value.country} ${value.region ?? ''} ${value.indicator}`;
  const inUse = new Map(current.map((value) => [keyOf(value), value]));
  return next.flatMap((value): ValueDifference[] => {
    const known = inUse.get(keyOf(value));
    const { edition, referenceEnd } = value;
    if (known?.value === value.value && known.referenceEnd === referenceEnd) return [];
    return [
      {
        country: value.country,
        region: value.region,
        indicator: value.indicator,
        ...(value.addedRule === undefined ? {} : { title: value.addedRule.title }),
        from: known === undefined ? null : { value: known.value, edition: known.edition, referenceEnd: known.referenceEnd },
        to: { value: value.value, edition, referenceEnd },
        older: known !== undefined && !isInvented(known) && known.referenceEnd > referenceEnd,
      },
    ];
  });
}
