import { plainText } from './text.js';

export const DECIMAL_MARKS = ['point', 'comma'] as const;
export type DecimalMark = (typeof DECIMAL_MARKS)[number];

const FORMS: Readonly<Record<DecimalMark, RegExp>> = {
  point: /^([-+]?)(\d*|[1-9]\d{0,2}(?:[, '’]\d{3})+)(?:\.(\d+))?(e[-+]?\d{1,2})?$/i,
  comma: /^([-+]?)(\d*|[1-9]\d{0,2}(?:[. '’]\d{3})+)(?:,(\d+))?(e[-+]?\d{1,2})?$/i,
};

/** The number in a text, or undefined. "45 %" is 45. Rounded to twelve digits, which drops the noise of binary fractions. */
export function parseNumber(text: string, mark: DecimalMark): number | undefined {
  if (text.length > 60) return undefined;
  const plain = plainText(text)
    .replace(/ ?[%٪]$/, '')
    .replaceAll('٬', ' ')
    .replace('٫', mark === 'point' ? '.' : ',');
  const [, sign = '', whole = '', fraction = '', exponent = ''] = FORMS[mark].exec(plain) ?? [];
  // Thousands are never grouped before an exponent, so 4.137E+01 has a decimal point.
  if ((whole === '' && fraction === '') || (exponent !== '' && /\D/.test(whole))) return undefined;
  const value = Number(`${sign}0${whole.replace(/\D/g, '')}.${fraction}0${exponent}`);
  return Number.isFinite(value) ? Number(value.toPrecision(12)) : undefined;
}

/** The decimal mark that a column uses; undefined if its cells, such as 1.234, can be read both ways and nothing settles it. */
export function decimalMarkOf(column: readonly string[]): DecimalMark | undefined {
  const read = column.map((text) => ({ point: parseNumber(text, 'point'), comma: parseNumber(text, 'comma') }));
  const needsPoint = read.some(({ point, comma }) => point !== undefined && comma === undefined);
  const needsComma = read.some(({ point, comma }) => point === undefined && comma !== undefined);
  if (needsPoint !== needsComma) return needsPoint ? 'point' : 'comma';
  return read.every(({ point, comma }) => point === comma) ? 'point' : undefined;
}

/** Parses a whole number in any notation that can mean only one whole number: 12.0, 1 200, 1,200. The text 1.000 is ambiguous. */
export function parseWholeNumber(text: string): number | undefined {
  const readings = new Set(DECIMAL_MARKS.map((mark) => parseNumber(text, mark)).filter((value) => Number.isInteger(value)));
  return readings.size === 1 && !text.includes('%') ? [...readings][0] : undefined;
}
