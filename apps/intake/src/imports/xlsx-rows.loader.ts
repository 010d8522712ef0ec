import { StringDecoder } from 'node:string_decoder';
import { readWorkbook, unpackedSize, UNREADABLE, workbookParts, zipEntries } from '@safeguard/uploads';
import type { WorkbookReader, ZipEntry } from '@safeguard/uploads';
import { MAX_CELLS, MAX_RECORD } from './csv-rows.loader.js';
import { RefusedFile } from './refused-file.js';

const MAX_BYTES = 20 * 1024 * 1024;
const MAX_ENTRIES = 500;
/** Unpacked size of everything that is read: about 25,000 rows of HTCDS; larger tables come as CSV. */
const MAX_UNPACKED = 40 * 1024 * 1024;
/** Of styles and of the list of sheets, of which the reader makes an object for every few bytes. */
const MAX_BESIDE_CELLS = 4 * 1024 * 1024;
/** Any number of cells may refer to one long text: a few kilobytes then say gigabytes. */
const MAX_CHARACTERS = 4 * MAX_UNPACKED;
/** The reader knows days counted from 1904 by Excel's `1` alone; after LibreOffice's `true` everybody would be four years older. */
const MISREAD_EPOCH = /date1904\s*=\s*["'](?!(0|1|false)["'])/;
/** The type of a cell whose formula failed (`#N/A`), which the reader would give as empty. */
const ERROR_CELL = /(<(?:\w+:)?c(?:\s[^<>]*)?\st\s*=\s*)["']e["']/g;
/** So it would a formula without its result, as scripts save them. An empty value is a result in a cell for text alone. */
const NO_RESULT = /<((?:\w+:)?)c(\s[^<>]*)>\s*<\1f(?:\s[^<>]*)?(?:\/>|>[^<]*<\/\1f>)\s*(<\1v\s*(?:\/>|><\/\1v>)\s*)?<\/\1c>/g;
const CELL_TYPE = /\st\s*=\s*["'](\w*)["']/;

const broken = (detail: string): RefusedFile => new RefusedFile('xlsx', detail);
const tooLarge = (detail: string): RefusedFile => new RefusedFile('xlsx-size', detail);

const FIRST_SHEET: WorkbookReader = {
  limits: ['--max-old-space-size=224'],
  program: `
const cell = (value) => value == null ? '' : value instanceof Date ? value.toISOString().replace('T00:00:00.000Z', '') : String(value);
function notAvailable(whole, prefix, attributes, emptyValue) {
  if (emptyValue && ${String(CELL_TYPE)}.exec(attributes)?.[1] === 'str') return whole;
  return '<' + prefix + 'c t="str"' + attributes.replace(${String(CELL_TYPE)}, '') + '><v>#N/A</v></' + prefix + 'c>';
}
function prepared(name, part) {
  const text = part.toString('latin1');
  if (name === 'xl/workbook.xml' && ${String(MISREAD_EPOCH)}.test(text)) throw 4;
  return Buffer.from(text.replace(${String(NO_RESULT)}, notAvailable).replace(${String(ERROR_CELL)}, '$1"str"'), 'latin1');
}
async function* answers(library, book) {
  let characters = 0;
  for (const row of await library.readSheet(book, 1)) {
    if (row.length > ${String(MAX_CELLS)}) throw 5;
    const cells = row.map(cell);
    const size = cells.reduce((sum, text) => sum + text.length, 0);
    characters += size + cells.length;
    if (size > ${String(MAX_RECORD)} || characters > ${String(MAX_CHARACTERS)}) throw 5;
    yield cells;
  }
}`,
  refusal(code) {
    if (code === UNREADABLE) return broken('the workbook cannot be read');
    if (code === 4) return broken('the workbook counts days from 1904 in a way that is not read: send it as CSV');
    if (code === 5) return tooLarge('a row, or the table, holds more cells or text than a register may');
    return tooLarge('the workbook needs more memory or time than a table may: send it as CSV');
  },
};

async function gathered(bytes: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of bytes) {
    size += chunk.length;
    if (size > MAX_BYTES) throw tooLarge(`a workbook may have ${String(MAX_BYTES / 1024 / 1024)} MB: send it as CSV`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function bearableParts(bytes: Buffer): ZipEntry[] {
  const parts = workbookParts([...zipEntries(bytes, broken, MAX_ENTRIES)]);
  if (!parts.some(({ name }) => name === 'xl/workbook.xml')) throw broken('the file is no XLSX workbook');
  if (unpackedSize(parts) > MAX_UNPACKED)
    throw tooLarge(`the workbook unpacks to more than ${String(MAX_UNPACKED / 1024 / 1024)} MB: send it as CSV`);
  if (parts.some(({ name, size }) => size > MAX_BESIDE_CELLS && !/^xl\/(worksheets\/[^/]+|sharedStrings|calcChain)\.xml$/.test(name)))
    throw tooLarge('the workbook holds too much beside its cells: send it as CSV');
  return parts;
}

/** Rows of the first sheet of a workbook, every cell as text, dates as YYYY-MM-DD. `onSheets` hears how many sheets it has. */
export async function* xlsxRows(file: AsyncIterable<Uint8Array>, onSheets?: (count: number) => void): AsyncGenerator<string[]> {
  const bytes = await gathered(file);
  const parts = bearableParts(bytes);
  onSheets?.(parts.filter(({ name }) => /^xl\/worksheets\/[^/]+\.xml$/.test(name)).length);
  const decoder = new StringDecoder();
  let rest = '';
  for await (const piece of readWorkbook(bytes, parts, FIRST_SHEET)) {
    const lines = (rest + decoder.write(piece)).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) yield JSON.parse(line) as string[];
  }
}
