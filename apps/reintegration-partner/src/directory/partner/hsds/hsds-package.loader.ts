import { LINE_ENDS, Problem } from '@safeguard/platform';
import { unpackEntry, zipEntries } from '@safeguard/uploads';
import { CsvError, parse } from 'csv-parse/sync';
import { strToU8, zipSync } from 'fflate';
import { HSDS } from './exchanged-partner.js';
import { checkLimit, OversizedFile } from './import-limits.js';
import { nestTables, READ_COLUMNS, tablesOf } from './package-tables.js';
import type { Row } from './package-tables.js';

const [CR, LF, COMMA] = Buffer.from('\r\n,');
const LARGEST_ROW = 1024 * 1024;
const unreadable = (detail: string): Problem => new Problem('unreadable-body', 400, detail);

/** Whether these are the first bytes of a ZIP file. */
export const isPackage = (bytes: Buffer): boolean => bytes.subarray(0, 4).equals(Buffer.from('PK\u0003\u0004', 'latin1'));

/** Organisations of a tabular data package of HSDS 3.0, zipped; the files may lie in a folder. */
export function readPackage(bytes: Buffer): object[] {
  const tables = new Map<string, readonly Row[]>();
  const contents = unzipped(bytes);
  checkCells(contents.values());
  for (const [name, content] of contents) tables.set(name, rowsOf(name, content));
  if (!tables.has('organizations')) throw unreadable('The package holds no organizations.csv.');
  return nestTables(tables);
}

const tableOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1).replace(/\.csv$/i, '').toLowerCase(); // prettier-ignore

function unzipped(bytes: Buffer): Map<string, Buffer> {
  const contents = new Map<string, Buffer>();
  let unpacked = 0;
  try {
    for (const entry of zipEntries(bytes, Error)) {
      const name = tableOf(entry.name);
      if (!/\.csv$/i.test(entry.name) || !READ_COLUMNS.has(name)) continue;
      if (contents.has(name)) throw unreadable(`The package holds ${name}.csv twice.`);
      checkLimit('bytes unpacked', (unpacked += entry.size));
      contents.set(name, unpackEntry(bytes, entry));
    }
  } catch (error) {
    throw error instanceof Problem || error instanceof OversizedFile ? error : unreadable('The file is no readable ZIP.');
  }
  return contents;
}

/** Counted on the bytes: the parser passes over blank lines, and commas do not count towards its size of a row. */
function checkCells(contents: Iterable<Buffer>): void {
  let [lines, commas] = [0, 0];
  for (const content of contents) {
    for (let at = 0; at < content.length; at += 1) {
      if (content[at] === COMMA) commas += 1;
      else if (content[at] === CR || (content[at] === LF && content[at - 1] !== CR)) lines += 1;
    }
  }
  checkLimit('lines', lines);
  checkLimit('cells', lines + commas);
}

function rowsOf(name: string, content: Buffer): Row[] {
  const columns = (header: string[]): (string | false)[] => {
    checkLimit('columns in a table', header.length);
    return header.map((column) => READ_COLUMNS.get(name)?.includes(column) === true && column);
  };
  try {
    return parse<Row>(content, { bom: true, columns, max_record_size: LARGEST_ROW, record_delimiter: LINE_ENDS, skip_empty_lines: true });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    if (error.code === 'CSV_MAX_RECORD_SIZE') throw new OversizedFile(`${name}.csv holds a row of more than ${String(LARGEST_ROW)} bytes.`);
    throw unreadable(`${name}.csv is no readable CSV.`);
  }
}

/** The same organisations as a package: a file a table, and `datapackage.json` that says what they hold. */
export function writePackage(organizations: readonly object[]): Buffer {
  const tables = tablesOf(organizations);
  const files = [...tables].map(([name, rows]) => {
    const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))];
    const lines = [columns, ...rows.map((row) => columns.map((column) => row[column] ?? ''))];
    return { name, columns, text: lines.map((line) => line.map(quoted).join(',')).join('\r\n') };
  });
  const content = files.map(({ name, text }) => [`${name}.csv`, strToU8(`${text}\r\n`)] as const);
  return Buffer.from(zipSync({ 'datapackage.json': strToU8(describe(files)), ...Object.fromEntries(content) }));
}

const quoted = (value: string): string => (/[",\r\n]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value);

function describe(files: readonly { readonly name: string; readonly columns: readonly string[] }[]): string {
  const resources = files.map(({ name, columns }) => ({
    name,
    path: `${name}.csv`,
    profile: 'tabular-data-resource',
    schema: { fields: columns.map((column) => ({ name: column, type: 'string' })), primaryKey: 'id' },
  }));
  return JSON.stringify({ name: 'human_services_data', profile: 'tabular-data-package', version: HSDS.version, resources });
}
