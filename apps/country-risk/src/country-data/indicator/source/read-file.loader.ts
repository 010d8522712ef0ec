import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { printable } from '@safeguard/contracts';
import { refused } from '../import-format.js';
import type { ParsedEdition } from '../import-format.js';
import { indicatorRules } from '../indicator-value.js';
import { openFile, peek } from './open-file.loader.js';
import { SourceReader } from './read-source.js';
import type { ReadingContext } from './reading-context.js';
import type { Layout, SourceDescription } from './source-description.js';
import { checkFormat, sourceRows } from './source-rows.loader.js';
import { isTierList } from './tier-list.js';
import { loadTierList } from './tier-list.loader.js';
import { loadTypedTable } from './typed-table.loader.js';
import { typedRows } from './typed-values.js';
import type { SheetSelection } from './workbook.loader.js';

const NO_SHEETS: ReadonlyMap<string, readonly (readonly unknown[])[]> = new Map();
/** The number of rows between yields to the event loop. */
const PAUSE_EVERY = 500;
/** How many bytes of a file are searched for the first tier of a tier list. */
const TITLE_BYTES = 2_048;

async function readTyped(source: SourceDescription, bytes: AsyncIterable<Uint8Array>, context: ReadingContext): Promise<ParsedEdition> {
  const file = await openFile(bytes, 'unopened');
  const [packed, another] = file.format === 'files' ? file.files.filter(({ name }) => /\.(csv|tsv)$/i.test(name)) : [];
  const table = file.format === 'csv' ? file.bytes : another === undefined ? packed?.bytes() : undefined;
  if (table === undefined)
    throw refused('file', 'format', 'the file does not hold exactly one table: save it as a workbook (XLSX) or as CSV');
  const { rows, notes } = typedRows(await loadTypedTable(table, context.given.encoding), indicatorRules(context.rules), context.today);
  const reader = new SourceReader(source, context, NO_SHEETS);
  for (const row of rows) {
    reader.read(row);
    if (reader.rowsRead % PAUSE_EVERY === 0) await new Promise((resolve) => setImmediate(resolve));
  }
  const edition = reader.end();
  return { ...edition, notes: [...notes.map(printable), ...edition.notes] };
}

/** Reads a file according to its source description. Throws `RefusedImport` if it has any problem. */
export async function readFile(
  source: SourceDescription,
  bytes: AsyncIterable<Uint8Array>,
  context: ReadingContext,
  onProgress: (rows: number) => void = () => undefined,
): Promise<ParsedEdition> {
  if (source.layouts.some(({ typedByHand }) => typedByHand === true)) return readTyped(source, bytes, context);
  const start = source.tierList === true ? await peek(bytes, TITLE_BYTES) : undefined;
  if (start !== undefined && isTierList(legacyHookDecode(start.head))) return loadTierList(source, start.whole, context);
  const file = await openFile(
    start?.whole ?? bytes,
    source.layouts.find((layout): layout is Layout & SheetSelection => layout.sheets !== undefined),
  );
  checkFormat(source, file);
  const reader = new SourceReader(source, context, file.format === 'xlsx' ? file.sheets : NO_SHEETS);
  for await (const row of sourceRows(source, file, context.given.encoding)) {
    reader.read(row);
    if (reader.rowsRead % PAUSE_EVERY !== 0) continue;
    onProgress(reader.rowsRead);
    await new Promise((resolve) => setImmediate(resolve));
  }
  return reader.end();
}
