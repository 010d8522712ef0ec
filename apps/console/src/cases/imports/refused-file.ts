import type { Format } from './formats.js';

export interface Refusal {
  readonly row: number;
  readonly column: string;
  readonly rule: string;
  readonly detail: string;
}

const DELIMITERS = [',', ';', '\t'];
const quoted = (cell: string): string => (/[",;\r\n\t]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);

/** As it was written: a file that is no UTF-8 was read as what its sender said. */
async function textOf(file: File): Promise<string> {
  const bytes = await file.arrayBuffer();
  const [first, second] = new Uint8Array(bytes.slice(0, 2));
  if (first === 0xff && second === 0xfe) return new TextDecoder('utf-16le').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

async function csvRows(file: File): Promise<string[][]> {
  const { parse } = await import('csv-parse/browser/esm/sync');
  const text = await textOf(file);
  const firstLine = text.split(/[\r\n]/, 1)[0] ?? '';
  const delimiter = [...DELIMITERS].sort((a, b) => firstLine.split(b).length - firstLine.split(a).length)[0] ?? ',';
  return parse(text, { delimiter, relax_column_count: true, relax_quotes: true });
}

const cellText = (cell: unknown): string =>
  cell instanceof Date
    ? cell.toISOString().replace('T00:00:00.000Z', '')
    : typeof cell === 'string' || typeof cell === 'number' || typeof cell === 'boolean'
      ? String(cell)
      : '';

async function sheetRows(file: File): Promise<string[][]> {
  const { readSheet } = await import('read-excel-file/universal');
  const rows = (await readSheet(file, 1)) as readonly (readonly unknown[])[];
  return rows.map((row) => row.map(cellText));
}

/** Reasons of each refused row, in the order of the file. */
function reasonsByRow(refusals: readonly Refusal[]): ReadonlyMap<number, string> {
  const reasons = new Map<number, string[]>();
  for (const { row, column, detail } of refusals) reasons.set(row, [...(reasons.get(row) ?? []), `${column} ${detail}`.trim()]);
  return new Map([...reasons].sort(([a], [b]) => a - b).map(([row, all]) => [row, all.join('; ')]));
}

/** The refused rows of a file as they were, with the reason in the first column: mended, it can be read in again. */
export async function refusedFile(file: File, format: Format, refusals: readonly Refusal[], heading: string): Promise<string> {
  const reasons = reasonsByRow(refusals);
  if (format === 'jsonl' || format === 'ndjson') {
    const lines = (await textOf(file)).split('\n');
    return [...reasons].map(([row, why]) => JSON.stringify({ [heading]: why, line: lines[row - 1]?.trim() ?? '' })).join('\n');
  }
  const rows = format === 'csv' ? await csvRows(file) : await sheetRows(file);
  const columns = new Set(refusals.map(({ column }) => column).filter((column) => column !== ''));
  const header = rows.find((row) => row.some((cell) => columns.has(cell.trim()))) ?? rows[0] ?? [];
  const written = [[heading, ...header], ...[...reasons].map(([row, why]) => [why, ...(rows[row - 1] ?? [])])];
  // Spreadsheets take a file without this mark for one of another alphabet.
  return `\uFEFF${written.map((row) => row.map(quoted).join(',')).join('\r\n')}\r\n`;
}
