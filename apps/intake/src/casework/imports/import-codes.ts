import { COUNTRIES, isCountryCode } from '@safeguard/contracts';

/** Also before they are taken apart: putting a long run of marks in order takes the square of its length. */
const withoutAccents = (text: string): string => text.replace(/\p{M}/gu, '').normalize('NFKD').replace(/\p{M}/gu, '');

/** Cells compare without case, accents, punctuation and non-breaking spaces: the publisher's labels end in U+00A0. */
export function cellKey(text: string): string {
  return withoutAccents(text)
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '');
}

/** Cells compare without punctuation, but "Not a victim?" is no answer. */
export const isDoubted = (cell: string): boolean => /[?¿؟？]/.test(cell);

/** Words in one order, so that `Bolivia (Plurinational State of)` is `Bolivia, Plurinational State of`. Equal words only, nothing like. */
const wordsKey = (text: string): string =>
  withoutAccents(text)
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '' && word !== 'the')
    .sort()
    .join(' ');

const ALPHA2_BY_ALPHA3 = new Map(COUNTRIES.map(([alpha2, alpha3]) => [alpha3, alpha2]));
/** Names that the publisher's choices still carry. */
const FORMER_NAMES = [
  ['Netherlands', 'NL'],
  ['Turkey', 'TR'],
] as const;
/** As people write them where ISO says more: Moldova, Russia, Syria. */
const USUAL = new Intl.DisplayNames('en', { type: 'region', fallback: 'none' });
const ALPHA2_BY_NAME = new Map<string, string>([
  ...COUNTRIES.map(([alpha2]) => [wordsKey(USUAL.of(alpha2) ?? alpha2), alpha2] as const),
  ...COUNTRIES.map(([alpha2, , name]) => [wordsKey(name), alpha2] as const),
  ...FORMER_NAMES.map(([name, alpha2]) => [wordsKey(name), alpha2] as const),
]);

/** ISO 3166-1 by code, by its own name or the usual English one; undefined for everything else, however similar. */
export function countryOf(cell: string): string | undefined {
  // The word, as an answer to "citizenship?" or "transit?": Norway is `NO`.
  if (/^[Nn]o$/.test(cell.trim()) || isDoubted(cell)) return undefined;
  const upper = cell.trim().toUpperCase();
  if (isCountryCode(upper)) return upper;
  return ALPHA2_BY_ALPHA3.get(upper) ?? ALPHA2_BY_NAME.get(wordsKey(cell));
}

/** Code by its own name or by the publisher's label. */
export type CodeTable = ReadonlyMap<string, string>;

/** A table of `code: label`; the ISIC letter before a code may be left out. */
export function codeTable(labels: Readonly<Record<string, string>>): CodeTable {
  return new Map(
    Object.entries(labels).flatMap(([code, label]) =>
      [code, code.replace(/^[A-U]_/, ''), label].map((name) => [cellKey(name), code] as const),
    ),
  );
}

/** More than any label has. Without a bound one cell of semicolons keeps the whole service busy for seconds. */
const PARTS_OF_A_LABEL = 3;

const found = (table: CodeTable, parts: readonly string[]): string[] | undefined => {
  const codes = parts.filter((part) => part.trim() !== '').map((part) => table.get(cellKey(part)));
  return codes.every((code) => code !== undefined) ? codes : undefined;
};

/**
 * The codes in a cell that may hold several: separated by semicolons or bars (a label may hold a semicolon itself: the longest
 * label wins), by spaces (XLSForm), or by commas where no label has one. Undefined when a part is no code of the table.
 */
export function codesIn(cell: string, table: CodeTable): string[] | undefined {
  const parts = cell.split(/[;|]/).filter((part) => part.trim() !== '');
  const codes = new Set<string>();
  for (let from = 0; from < parts.length;) {
    let to = Math.min(parts.length, from + PARTS_OF_A_LABEL);
    while (to > from && !table.has(cellKey(parts.slice(from, to).join(' ')))) to -= 1;
    const one = to > from ? table.get(cellKey(parts.slice(from, to).join(' '))) : undefined;
    const part = parts[from] ?? '';
    const several = one !== undefined ? [one] : (found(table, part.split(/\s+/)) ?? found(table, part.split(',')));
    if (several === undefined) return undefined;
    for (const code of several) codes.add(code);
    from = one === undefined ? from + 1 : to;
  }
  return [...codes];
}
