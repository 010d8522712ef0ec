import type { IndicatorValue } from '../../country/dimension-level.js';
import { isInvented } from '../../country/invented-values.js';
import type { ParsedValue } from './import-format.js';

export interface ValueDifference {
  readonly country: string;
  readonly region: string | null;
  readonly indicator: string;
  /** Set only for an indicator that analysts added. */
  readonly title?: string;
  /** Null if there was no previous value. */
  readonly from: { readonly value: number | string; readonly edition: string; readonly referenceEnd: string } | null;
  readonly to: { readonly value: number | string; readonly edition: string; readonly referenceEnd: string };
  /** True if the value is for an older period than the value in use. An older value is stored, but changes no profile. */
  readonly older: boolean;
}

/**
 * Compares each value of an edition with the value in use. An equal value for the same period is omitted, regardless of the edition's name.
 */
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
