import {
  countriesMeant,
  dateOrderOf,
  DECIMAL_MARKS,
  decimalMarkOf,
  isDoubted,
  parseDate,
  parseNumber,
  parseWholeNumber,
  parseYesNo,
  textKey,
} from '@safeguard/values';
import type { DecimalMark } from '@safeguard/values';
import type { IndicatorRule } from '../../../rulebook/rulebook-content.js';
import { RefusedImport } from '../import-format.js';
import type { ImportProblem } from '../import-format.js';
import { isCounted } from '../indicator-value.js';
import type { IndicatorRules } from '../indicator-value.js';
import { numberOf, quoteCell } from './cell.js';
import type { SourceRow } from './source-row.js';

export type TypedColumn =
  | 'country'
  | 'region'
  | 'indicator'
  | 'value'
  | 'publisher'
  | 'edition'
  | 'reference_period'
  | 'reference_end'
  | 'licence'
  | 'source';
type Texts = Readonly<Partial<Record<TypedColumn, string>>>;

/** An analyst's table as it was typed. */
export interface TypedTable {
  readonly titles: Texts;
  readonly rows: readonly { readonly number: number; readonly texts: Texts }[];
  readonly isWorkbook: boolean;
  /** Notes on what was left out. */
  readonly notes: readonly string[];
}

/** A cell converted to the spelling that the source reader accepts. Unrecognised text is unchanged, and the source reader rejects it. */
interface Spelling {
  readonly text: string;
  readonly ambiguous?: string;
  readonly assumed?: string;
}

const MAX_NOTES = 50;

function countryIn(text: string): Spelling {
  const countries = countriesMeant(text);
  if (countries.length > 1) return { text, ambiguous: `may be more than one country: write ${countries.join(' or ')}` };
  return { text: countries[0] ?? text };
}

function classIn(text: string, classes: readonly string[]): Spelling {
  if (classes.includes(text) || isDoubted(text)) return { text };
  const answer = parseYesNo(text) === undefined ? undefined : parseYesNo(text) === true ? 'yes' : 'no';
  const key = /^[-+\d\s.,e]+$/i.test(text) ? String(parseWholeNumber(text)) : textKey(text);
  return { text: classes.find((name) => textKey(name) === key) ?? classes.find((name) => name === answer) ?? text };
}

const written = (value: number): string => value.toLocaleString('en', { useGrouping: false, maximumFractionDigits: 20 });

function numberIn(text: string, rule: IndicatorRule, mark: DecimalMark | undefined, isWorkbook: boolean): Spelling {
  const readings = [...new Set(DECIMAL_MARKS.flatMap((each) => parseNumber(text, each) ?? []))];
  // A workbook's numbers always use a decimal point. Programs that write CSV also expect a point to be read as the decimal mark.
  if (numberOf(text) !== null && (isWorkbook || mark !== 'comma' || readings.length < 2)) {
    const isOpen = readings.length > 1 && mark === undefined && !isWorkbook;
    return { text, ...(isOpen ? { assumed: 'is read with a decimal point: remove the point if it separates thousands' } : {}) };
  }
  const value =
    readings.length < 2
      ? readings[0]
      : mark === undefined
        ? isCounted(rule)
          ? parseWholeNumber(text)
          : undefined
        : parseNumber(text, mark);
  if (value !== undefined) return { text: written(value) };
  return readings.length < 2
    ? { text }
    : { text, ambiguous: `may be ${readings.map(written).join(' or ')}: write it without a thousands separator, with a decimal point` };
}

/**
 * Converts hand-typed spellings to the forms that the source reader expects. The decimal mark and the date order are decided per column.
 * Throws `RefusedImport`.
 */
export function typedRows(table: TypedTable, indicators: IndicatorRules, today: string): { rows: SourceRow[]; notes: string[] } {
  const columnOf = (column: TypedColumn): string[] => table.rows.map(({ texts }) => texts[column] ?? '');
  const mark = decimalMarkOf(columnOf('value').filter((text) => !table.isWorkbook || numberOf(text) === null));
  const order = dateOrderOf(columnOf('reference_end'));
  const rules = new Map([...indicators.values()].map((rule) => [textKey(rule.code), rule]));
  const dayIn = (text: string): Spelling => {
    const parsed = parseDate(text, { order, latestYear: Number(today.slice(0, 4)), serialNumbers: true });
    if ('date' in parsed)
      return parsed.date.length < 10
        ? { text }
        : { text: parsed.date, ...(parsed.assumed && { assumed: `is read as ${parsed.date}: check it` }) };
    return parsed.problem === 'ambiguous'
      ? { text, ambiguous: 'can be read day first or month first, and the column does not settle it: write it as YYYY-MM-DD' }
      : { text };
  };
  const problems: ImportProblem[] = [];
  const assumptions: string[] = [];
  const rows = table.rows.map(({ number, texts }): SourceRow => {
    const { country = '', indicator = '', value = '', reference_period: period = '', reference_end: end = '' } = texts;
    const at = (column: string): string => `row ${String(number)}, ${table.titles[column as TypedColumn] ?? column}`;
    const rule = rules.get(textKey(indicator));
    const year = /^[12][., ]?\d{3}([.,]0+)?$/.test(period) ? parseWholeNumber(period) : undefined;
    const spelt: Readonly<Record<string, Spelling>> = {
      country: countryIn(country),
      indicator: { text: rule?.code ?? indicator },
      value:
        rule === undefined
          ? { text: value }
          : rule.classes === undefined
            ? numberIn(value, rule, mark, table.isWorkbook)
            : classIn(value, Object.keys(rule.classes)),
      reference_period: { text: year === undefined ? period : String(year) },
      reference_end: dayIn(end),
    };
    const read: Record<string, string> = { region: '', ...texts };
    for (const [column, { text, ambiguous, assumed }] of Object.entries(spelt)) {
      if (ambiguous !== undefined) problems.push({ pointer: at(column), rule: 'ambiguous', detail: `${quoteCell(text)} ${ambiguous}` });
      if (assumed !== undefined) assumptions.push(`${at(column)}: ${quoteCell(read[column] ?? '')} ${assumed}`);
      read[column] = text;
    }
    return { table: null, text: (column) => read[column], list: () => [], periods: () => [], at };
  });
  if (problems.length > 0) throw new RefusedImport(problems);
  const more = assumptions.length > MAX_NOTES ? [`the same holds for ${String(assumptions.length - MAX_NOTES)} more cells`] : [];
  return { rows, notes: [...table.notes, ...assumptions.slice(0, MAX_NOTES), ...more] };
}
