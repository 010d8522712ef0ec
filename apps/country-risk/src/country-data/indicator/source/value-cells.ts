import type { IndicatorRule } from '../../../rulebook/rulebook-content.js';
import { isCounted } from '../indicator-value.js';
import { isCount, numberOf } from './cell.js';
import type { SourceDescription, ValueRule } from './source-description.js';
import type { SourceRow } from './source-row.js';

/** A value's cell with its position. In a table with one column per year, `heading` is the year. */
export interface ValueCell {
  readonly text: string | undefined;
  readonly at: string;
  readonly heading: string;
}

export const isMissing = (source: SourceDescription, text: string): boolean => (source.missing ?? []).includes(text);

/** Returns whether the rule's cells are whole counts. Figures divided by a population are, but scaled figures and classes are not. */
export const readsCounts = (rule: ValueRule, indicator: IndicatorRule): boolean =>
  rule.times === undefined && rule.classes === undefined && (rule.per !== undefined || isCounted(indicator));

/** Returns the estimates column from which to derive a rank, if the row has no published rank. */
export const estimatesIn = ({ column = '', rankOf }: ValueRule, row: SourceRow): ValueRule['rankOf'] =>
  rankOf !== undefined && row.text(column) === undefined ? rankOf : undefined;

/** The cells of a row that a rule reads: one, the sum of several, or one for each year. */
export function valueCells(source: SourceDescription, rule: ValueRule, indicator: IndicatorRule, row: SourceRow): readonly ValueCell[] {
  if (rule.columns !== undefined) {
    const columns = [...rule.columns, ...(rule.plus ?? []).filter((column) => row.text(column) !== undefined)];
    const texts = columns.map((column) => row.text(column));
    const first = columns[0] ?? '';
    const isHidden = (text: string | undefined): boolean => text !== undefined && isMissing(source, text);
    if (texts.every(isHidden)) return [{ text: source.missing?.[0] ?? '', at: row.at(first), heading: '' }];
    const summand = (text: string): number | null => (readsCounts(rule, indicator) && !isCount(text) ? null : numberOf(text));
    // A suppressed cell counts as zero. Skipping the row would drop its known figures from the country's sum.
    const numbers = texts.map((text) => (isHidden(text) ? 0 : summand(text ?? '')));
    const broken = numbers.findIndex((value) => value === null || value < 0);
    if (broken >= 0) return [{ text: texts[broken], at: row.at(columns[broken] ?? first), heading: '' }];
    const at = columns.map((column) => row.at(column)).join(' + ');
    return [{ text: String(numbers.reduce<number>((sum, value) => sum + (value ?? 0), 0)), at, heading: '' }];
  }
  const column = estimatesIn(rule, row)?.column ?? rule.column ?? '';
  if ('columnName' in source.period) {
    return row
      .periods(column)
      .map(({ period, text, at }) => ({ text, at, heading: period }))
      .filter(({ text }) => text !== '');
  }
  return [{ text: row.text(column), at: row.at(column), heading: '' }];
}
