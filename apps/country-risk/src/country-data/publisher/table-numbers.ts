import { DECIMAL_MARKS, decimalMarkOf, isNotKnown, parseNumber } from '@safeguard/values';
import type { DecimalMark } from '@safeguard/values';
import { tidy } from '../indicator/source/cell.js';

/**
 * Symbols that publishers use for "not available", in addition to the everyday words. Eurostat uses a colon, sometimes followed by a flag.
 */
const NOT_AVAILABLE = /^(?:|x|z|\[[wxz]\]|:(?: ?[bdemuz]{1,3})?|#n\/a|none)$/i;
/** A value exists but is withheld, as confidential or unreliable. */
const WITHHELD = /^(?::\s?)?[[(]?(?:[cdfsu]|\*{1,3}|~|†|‡|n\.?p\.?|low|supp\.?|suppressed|confidential|withheld)[\])]?$/i;
const AT_MOST = /^(?:<=?|≤|(?:less|fewer) than|under|below|up to) ?(.+)$/i;
const AT_LEAST = /^(?:(?:>=?|≥|more than|over|above) ?(.+)|(.+?) ?(?:\+|or more))$/i;
const BETWEEN = /^(\d[\d.,]*) ?(?:[-–—]|to) ?(\d[\d.,]*)$/i;
/** A footnote mark or status flag after a number: `58*`, `58 p`, `58 (e)`. */
const FLAG = /(?<=[\d%]) ?(?:\*{1,3}|[†‡]|[[(][a-z]{1,2}[\])])$|(?<=[\d%]) [bdepru]{1,3}$/;

/** What is known of a value that the publisher does not state exactly. */
export interface HiddenValue {
  readonly least: number;
  readonly most: number;
  /** True for a withheld value or a small count. False for a range or a lower bound, which may represent a large value. */
  readonly isSuppressed: boolean;
}

const withoutFlag = (cell: unknown): string => tidy(cell).replace(FLAG, '');

export const isNotAvailable = (cell: unknown): boolean => NOT_AVAILABLE.test(tidy(cell)) || isNotKnown(tidy(cell));

/** The number in a cell, or null. */
export const numberIn = (cell: unknown, mark: DecimalMark): number | null =>
  typeof cell === 'number' ? Number(cell.toPrecision(12)) : (parseNumber(withoutFlag(cell), mark) ?? null);

export const isNumeric = (cell: unknown): boolean => DECIMAL_MARKS.some((mark) => numberIn(cell, mark) !== null);

/** Reads marks such as `c`, `*`, `<5`, `1-4` and `>500`; undefined for any other cell. */
export function hiddenValueIn(cell: unknown, mark: DecimalMark): HiddenValue | undefined {
  const text = withoutFlag(cell);
  if (text.length > 40) return undefined;
  if (WITHHELD.test(text)) return { least: -Infinity, most: Infinity, isSuppressed: true };
  const [atMost, atLeast, between] = [AT_MOST, AT_LEAST, BETWEEN].map((form) => form.exec(text));
  const bound = (part: string | undefined): number | undefined => (part === undefined ? undefined : parseNumber(part, mark));
  const least = atMost ? -Infinity : bound(between?.[1] ?? atLeast?.[1] ?? atLeast?.[2]);
  const most = atLeast ? Infinity : bound(between?.[2] ?? atMost?.[1]);
  if (least === undefined || most === undefined || most < least) return undefined;
  return { least, most, isSuppressed: least <= 1 && most < Infinity };
}

/** Checks whether a cell holds a number or a placeholder for a number. */
export const isFigure = (cell: unknown): boolean =>
  isNumeric(cell) || DECIMAL_MARKS.some((mark) => hiddenValueIn(cell, mark) !== undefined);

/** The four-digit year in a cell, also with a flag or as a spreadsheet's `2025.0`. */
export const yearIn = (cell: unknown): string | undefined => /^((?:19|2[01])\d\d)(?:[.,]0+)?$/.exec(withoutFlag(cell))?.[1];

/** Detects the decimal mark from text cells only, because a workbook's numeric cells have none. */
export const decimalMarkIn = (cells: readonly unknown[]): DecimalMark | undefined =>
  decimalMarkOf(cells.filter((cell) => typeof cell === 'string').map(withoutFlag));
