import { fold, parseDate, textKey, wordTable } from '@safeguard/values';
import type { HeaderScore, TableRow } from './table-row.js';

/** Rows below a header that hold no record. `other-header` begins a table with other columns. */
export type OtherRow = 'repeated-header' | 'other-header' | 'total' | 'note';

const TOTALS = wordTable({
  total:
    'total|totals|subtotal|grand|sum|count|average|summe|zwischensumme|gesamtsumme|gesamt|insgesamt|anzahl|ergebnis|gesamtergebnis|totaux|' +
    'somme|suma|totali|gjithsej|toplam|итого|итог|всего|разом|всього|усього|المجموع|الإجمالي',
});

/** Matches "Total", "Total: 2 persons" and "Grand total", but not a name such as "Sum Mei" or a file number such as "SUM-12". */
function isTotalLabel(cell: string): boolean {
  const [first = '', ...rest] = fold(cell.slice(0, 80)).split(/[\s:]+/);
  if (!TOTALS.has(textKey(first))) return false;
  return !['sum', 'suma', 'grand', 'count'].includes(first) || /^($|\d|total|of$)/.test(rest[0] ?? '');
}

function isTotal(filled: readonly string[]): boolean {
  const others = filled.filter((cell) => !/^[-+]?\d+([., ]\d+)?( ?%| \p{L}+)?$|^\d{1,3}([,. \u00a0]\d{3})+([.,]\d+)?$/u.test(cell));
  return others.length === 1 && isTotalLabel(others[0] ?? '');
}

/** Matches a footnote, a page number, a month as a heading, or a code fence. A row with a different separator does not match. */
function isNote(cell: string): boolean {
  if (/[;\t]|,\S/.test(cell)) return false;
  const words = cell.split(/\s+/);
  const isSentence =
    words.length >= 3 &&
    words.filter((word) => /^\p{L}\p{Ll}{2,}/u.test(word)).length >= 1 &&
    /\s\p{Ll}/u.test(cell) &&
    /\d|[.!]$/.test(cell);
  return (
    isSentence ||
    /^(\p{L}[\p{L} .]{2,40}:\s|\*|```|#\s|\/\/|©|\d+ \p{Ll}{4,}$)/u.test(cell) ||
    (/\p{L}{3}/u.test(cell) && 'date' in parseDate(cell))
  );
}

/** Returns a function that distinguishes a table's records from its other rows. `filled` holds a row's non-empty cells, trimmed. */
export function otherRowsUnder(header: TableRow, score: HeaderScore): (row: TableRow, filled: readonly string[]) => OtherRow | undefined {
  const keys = header.cells.map(textKey);
  const titles = new Set(header.cells.map((title) => title.trim()));
  const isWide = keys.filter((key) => key !== '').length > 1;
  return ({ number, cells, spans = [] }, filled) => {
    // Skips the costlier checks for a row that holds a digit, as most records do.
    if (!filled.some((cell) => /\d/.test(cell) && !titles.has(cell))) {
      const repeats = cells.every((cell, index) => cell.trim() === '' || textKey(cell) === keys[index]);
      if (repeats && (filled.length > 1 || !isWide)) return 'repeated-header';
      const named = score(cells);
      if (named >= 2 && named * 2 > filled.length) return 'other-header';
    }
    if (filled.length <= 8 || TOTALS.has(textKey(filled[0] ?? ''))) if (isTotal(filled)) return 'total';
    if (filled.every((cell) => /^[-–—=_%]+$/.test(cell))) return 'note';
    // Units or HXL tags.
    if (number === header.number + 1 && filled.every((cell) => /^(\(.*\)|\[.*\]|#[a-z].*)$/.test(cell))) return 'note';
    const isBanner = spans.some(([first, last]) => last - first >= 2);
    return isWide && filled.length === 1 && (isBanner || isNote(filled[0] ?? '')) ? 'note' : undefined;
  };
}
