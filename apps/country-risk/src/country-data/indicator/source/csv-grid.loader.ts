import { csvRows, RefusedTable } from '@safeguard/uploads';
import type { CsvLimits } from '@safeguard/uploads';
import { refused } from '../import-format.js';
import type { GridRow } from './source-row.js';

/** The widest known publisher's file has 12 000 characters per line, and UCDP GED has about 400 000 rows. */
export const CSV_LIMITS: CsvLimits = { rowBytes: 256 * 1024, columns: 5_000, rows: 1_000_000, blankLines: 1_000 };

/** Converts the table reader's refusal to a `RefusedImport`. Any other error is returned unchanged. */
export const asRefusedImport = (error: unknown): unknown =>
  error instanceof RefusedTable ? refused(error.row === undefined ? 'file' : `row ${String(error.row)}`, error.rule, error.detail) : error;

/** Every row of a publisher's text table. */
export async function* csvGrid(bytes: AsyncIterable<Uint8Array>, encoding: string | undefined): AsyncGenerator<GridRow> {
  try {
    yield* csvRows(bytes, { encoding, limits: CSV_LIMITS, strictQuotes: true });
  } catch (error) {
    throw asRefusedImport(error);
  }
}
