import { Readable } from 'node:stream';
import { refused } from '../indicator/import-format.js';
import { csvGrid } from '../indicator/source/csv-grid.loader.js';
import { openFile } from '../indicator/source/open-file.loader.js';
import type { Rows, Sheets } from './table-layout.js';

/**
 * The whole table is held while its columns are chosen. These limits keep it within the 256 MB heap.
 * A compressed file may unpack to far more than the upload limit.
 */
const LIMITS = { rows: 400_000, cells: 2_000_000, characters: 20_000_000 };

function checkSize(size: typeof LIMITS): void {
  const exceeded = (['rows', 'cells', 'characters'] as const).find((unit) => size[unit] > LIMITS[unit]);
  if (exceeded === undefined) return;
  const limit = `${LIMITS[exceeded].toLocaleString('en')} ${exceeded}`;
  throw refused('file', 'size', `the table has more than ${limit}: remove the columns and years that you do not need`);
}

/** Every table of a file: the sheets of a workbook, the CSV files of a ZIP archive, or one text table. */
export async function loadSheets(content: Buffer, encoding?: string): Promise<Sheets> {
  const file = await openFile(Readable.from([content]));
  if (file.format === 'xlsx') return file.sheets;
  const size = { rows: 0, cells: 0, characters: 0 };
  const rowsOf = async (bytes: AsyncIterable<Uint8Array>): Promise<Rows> => {
    const rows: (readonly unknown[])[] = [];
    for await (const { cells } of csvGrid(bytes, encoding)) {
      size.rows += 1;
      size.cells += cells.length;
      size.characters += cells.join('').length;
      checkSize(size);
      // Copies the row, because the parser's arrays have spare capacity that would double memory use.
      rows.push(cells.slice());
    }
    return rows;
  };
  if (file.format === 'csv') return new Map([['', await rowsOf(file.bytes)]]);
  const tables = file.format === 'files' ? file.files.filter(({ name }) => /\.(csv|tsv)$/i.test(name)) : [];
  if (tables.length === 0) throw refused('file', 'format', 'the file holds no table: save it as a workbook (XLSX) or as CSV');
  const sheets = new Map<string, Rows>();
  for (const { name, bytes } of tables) sheets.set(name, await rowsOf(bytes()));
  return sheets;
}
