import type { EditionExtension, IndicatorValue } from './dimension-level.js';

/** The fields that identify a publisher's edition. */
export type EditionKey = Pick<IndicatorValue, 'publisher' | 'edition' | 'referenceEnd'>;

export interface ConfirmedExtension extends EditionKey, EditionExtension {
  readonly indicators: readonly string[];
}

export const isSameEdition = (a: EditionKey, b: EditionKey): boolean =>
  a.publisher === b.publisher && a.edition === b.edition && a.referenceEnd === b.referenceEnd;

/** @param extensions Ordered with the longest extension first. */
export function withExtension<T extends IndicatorValue>(value: T, extensions: readonly ConfirmedExtension[]): T {
  const found = extensions.find((one) => isSameEdition(one, value) && one.indicators.includes(value.indicator));
  if (found === undefined) return value;
  const { months, confirmedOn, source } = found;
  return { ...value, extension: { months, confirmedOn, source } };
}
