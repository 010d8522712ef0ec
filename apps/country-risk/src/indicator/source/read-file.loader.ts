import type { ParsedEdition } from '../import-format.js';
import { openFile } from './open-file.loader.js';
import { SourceReader } from './read-source.js';
import type { ReadingContext } from './reading-context.js';
import type { Layout, SourceDescription } from './source-description.js';
import { checkForm, sourceRows } from './source-rows.loader.js';
import type { SheetSelection } from './workbook.loader.js';

const NO_SHEETS: ReadonlyMap<string, readonly (readonly unknown[])[]> = new Map();
/** Rows between two pauses in which others are served. */
const PAUSE_EVERY = 500;

/** Reads a file as a source describes it: complete and without a problem, or not at all (`RefusedImport`). */
export async function readFile(
  source: SourceDescription,
  bytes: AsyncIterable<Uint8Array>,
  context: ReadingContext,
  onProgress: (rows: number) => void = () => undefined,
): Promise<ParsedEdition> {
  const file = await openFile(
    bytes,
    source.layouts.find((layout): layout is Layout & SheetSelection => layout.sheets !== undefined),
  );
  checkForm(source, file);
  const reader = new SourceReader(source, context, file.format === 'xlsx' ? file.sheets : NO_SHEETS);
  for await (const row of sourceRows(source, file)) {
    reader.read(row);
    if (reader.rowsRead % PAUSE_EVERY !== 0) continue;
    onProgress(reader.rowsRead);
    await new Promise((resolve) => setImmediate(resolve));
  }
  return reader.end();
}
