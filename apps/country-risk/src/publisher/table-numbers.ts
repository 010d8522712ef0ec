import { tidy } from '../indicator/source/cell.js';

export const DECIMAL_MARKS = ['point', 'comma'] as const;
export type DecimalMark = (typeof DECIMAL_MARKS)[number];

/** What publishers write for "not available". */
const NOT_AVAILABLE = /^(?:|[-–—.…]+|x|#?n\.?\/?a\.?|nan|null|none|no data|n\.?d\.?|not available)$/i;
const FORMS: Readonly<Record<DecimalMark, RegExp>> = {
  point: /^([-+]?)(\d*|[1-9]\d{0,2}(?:[, '’]\d{3})+)(?:\.(\d+))?(e[-+]?\d{1,2})?$/i,
  comma: /^([-+]?)(\d*|[1-9]\d{0,2}(?:[. '’]\d{3})+)(?:,(\d+))?(e[-+]?\d{1,2})?$/i,
};

export const isNotAvailable = (cell: unknown): boolean => NOT_AVAILABLE.test(tidy(cell));

/** The number in a cell, or null. "45 %" is 45. Rounded to twelve digits, which drops the noise of binary fractions. */
export function numberIn(cell: unknown, mark: DecimalMark): number | null {
  if (typeof cell === 'number') return Number(cell.toPrecision(12));
  const match = FORMS[mark].exec(tidy(cell).replace('−', '-').replace(/ ?%$/, ''));
  const [, sign = '', whole = '', fraction = '', exponent = ''] = match ?? [];
  if (whole === '' && fraction === '') return null;
  const value = Number(`${sign}0${whole.replace(/\D/g, '')}.${fraction}0${exponent}`);
  return Number.isFinite(value) ? Number(value.toPrecision(12)) : null;
}

export const isNumeric = (cell: unknown): boolean => DECIMAL_MARKS.some((mark) => numberIn(cell, mark) !== null);

/** The decimal mark that a column uses; null if its cells, such as 1.234, can be read both ways and nothing settles it. */
export function decimalMarkOf(cells: readonly unknown[]): DecimalMark | null {
  const read = cells.map((cell) => ({ point: numberIn(cell, 'point'), comma: numberIn(cell, 'comma') }));
  const needsPoint = read.some(({ point, comma }) => point !== null && comma === null);
  const needsComma = read.some(({ point, comma }) => point === null && comma !== null);
  if (needsPoint !== needsComma) return needsPoint ? 'point' : 'comma';
  return read.every(({ point, comma }) => point === comma) ? 'point' : null;
}
