import { refused, RefusedImport } from '../import-format.js';
import { tidy } from './cell.js';
import { csvGrid } from './csv-grid.loader.js';
import type { OpenedFile } from './open-file.loader.js';
import { patternOf } from './pattern.js';
import type { Format, Layout, SourceDescription } from './source-description.js';
import { findHeader, gridRow, recordsAt, requiredColumns, ROWS_FOR_HEADER, treeRow } from './source-row.js';
import type { GridRow, Header, SourceRow } from './source-row.js';

const layoutsFor = (source: SourceDescription, format: Format): readonly Layout[] => {
  const layouts = source.layouts.filter((layout) => layout.format === format);
  if (layouts.length > 0) return layouts;
  const forms = [...new Set(source.layouts.map((layout) => (layout.files === undefined ? layout.format : 'zip')))].join(', ');
  throw refused('file', 'format', `the file is ${format}, this source comes as ${forms}`);
};

/** Finds the header with the first layout that matches. Otherwise it throws the problems of the closest layout. */
function headerBy(layouts: readonly Layout[], first: readonly GridRow[], table: string | null): { layout: Layout; header: Header } {
  let nearest: RefusedImport | undefined;
  for (const layout of layouts) {
    try {
      return { layout, header: findHeader(layout, first, table) };
    } catch (error) {
      if (!(error instanceof RefusedImport)) throw error;
      if (nearest === undefined || error.problems.length < nearest.problems.length) nearest = error;
    }
  }
  throw nearest ?? refused('file', 'format', 'no layout fits the file');
}

const isSkipped = ({ skipRows = {} }: Layout, row: SourceRow): boolean =>
  Object.entries(skipRows).some(([column, pattern]) => patternOf(pattern).test(row.text(column) ?? ''));

const isBlank = (cells: readonly unknown[]): boolean => cells.every((cell) => tidy(cell) === '');

/** Yields the rows below the header, wherever that is. With `ragged`, a row may be shorter than the header, as in workbooks. */
async function* tableRows(
  rows: AsyncIterable<GridRow>,
  layouts: readonly Layout[],
  table: string | null,
  ragged: boolean,
): AsyncGenerator<SourceRow> {
  const first: GridRow[] = [];
  let header: { layout: Layout; header: Header } | undefined;
  const read = function* (row: GridRow, { layout, header: known }: NonNullable<typeof header>): Generator<SourceRow> {
    if (row.number < known.dataFrom || isBlank(row.cells)) return;
    const width = known.titles.length;
    if ((!ragged && row.cells.length < width) || row.cells.slice(width).some((cell) => tidy(cell) !== '')) {
      const place = `${table === null ? '' : `${table}, `}row ${String(row.number)}`;
      throw refused(place, 'columns', `has ${String(row.cells.length)} columns, not ${String(width)} as the header has`);
    }
    const next = gridRow(known, row, table, ragged);
    if (!isSkipped(layout, next)) yield next;
  };
  for await (const row of rows) {
    if (header !== undefined) {
      yield* read(row, header);
      continue;
    }
    first.push(row);
    if (first.length < ROWS_FOR_HEADER) continue;
    header = headerBy(layouts, first, table);
    for (const early of first) yield* read(early, header);
  }
  if (header !== undefined) return;
  header = headerBy(layouts, first, table);
  for (const early of first) yield* read(early, header);
}

async function* gridOf(rows: readonly (readonly unknown[])[]): AsyncGenerator<GridRow> {
  for (const [index, cells] of rows.entries()) yield await Promise.resolve({ number: index + 1, cells });
}

async function* workbookRows(
  source: SourceDescription,
  sheets: ReadonlyMap<string, readonly (readonly unknown[])[]>,
): AsyncGenerator<SourceRow> {
  const layouts = layoutsFor(source, 'xlsx');
  const spread = layouts.find((layout) => layout.sheets?.some((name) => sheets.has(name)) === true);
  if (spread?.sheets !== undefined) {
    const lacking = spread.sheets.find((name) => !sheets.has(name));
    if (lacking !== undefined) throw refused('workbook', 'sheet', `there is no sheet named ${lacking}: import the whole workbook`);
    for (const name of spread.sheets) yield* tableRows(gridOf(sheets.get(name) ?? []), [spread], name, true);
    return;
  }
  for (const name of sheets.keys()) {
    const fitting = layouts.filter((layout) => layout.sheets === undefined && patternOf(layout.sheet ?? '.').test(tidy(name)));
    if (fitting.length === 0) continue;
    yield* tableRows(gridOf(sheets.get(name) ?? []), fitting, name, true);
    return;
  }
  const names = layouts.map((layout) => layout.sheets?.join(', ') ?? layout.sheet ?? '.').join(' or ');
  throw refused('workbook', 'sheet', `there is no sheet named like ${names}, only ${[...sheets.keys()].slice(0, 20).join(', ')}`);
}

async function* archiveRows(
  source: SourceDescription,
  files: Extract<OpenedFile, { format: 'files' }>['files'],
  encoding: string | undefined,
): AsyncGenerator<SourceRow> {
  const layouts = layoutsFor(source, 'csv');
  const wanted = layouts[0]?.files ?? ['\\.(csv|tsv)$'];
  const charset = encoding ?? layouts[0]?.charset;
  for (const pattern of wanted) {
    const found = files.filter(({ name }) => patternOf(pattern).test(name));
    if (found.length !== 1) {
      throw refused(
        'archive',
        'files',
        `must hold one file named like ${pattern} and holds ${found.length === 0 ? 'none' : String(found.length)}`,
      );
    }
    for (const { name, bytes } of found) yield* tableRows(csvGrid(bytes(), charset), layouts, name, false);
  }
}

function* documentRows(
  source: SourceDescription,
  { format, document }: { format: 'json' | 'xml'; document: unknown },
): Generator<SourceRow> {
  const layouts = layoutsFor(source, format);
  const missing: string[] = [];
  for (const layout of layouts) {
    const rows = recordsAt(document, layout.records ?? '')
      .map((record) => treeRow(layout, record, document))
      .filter((row) => !isSkipped(layout, row));
    const lacking = requiredColumns(layout).filter((column) => rows.every((row) => row.text(column) === undefined));
    if (rows.length > 0 && lacking.length === 0) {
      yield* rows;
      return;
    }
    missing.push(
      rows.length === 0
        ? `no records at ${layout.records ?? ''}`
        : `no ${lacking.map((column) => rows[0]?.at(column) ?? column).join(', ')}`,
    );
  }
  throw refused('file', 'header', `the document has ${missing.join('; or ')}`);
}

/** Rejects a file in a format that this source does not use. */
export function checkFormat(source: SourceDescription, { format }: OpenedFile): void {
  layoutsFor(source, format === 'files' ? 'csv' : format);
}

/** Yields a file's rows one at a time, with the column names of the source description. */
export async function* sourceRows(source: SourceDescription, file: OpenedFile, encoding?: string): AsyncGenerator<SourceRow> {
  switch (file.format) {
    case 'csv': {
      const layouts = layoutsFor(source, 'csv');
      const [layout] = layouts;
      if (layout?.files !== undefined) throw refused('file', 'format', `this source comes as one ZIP of ${layout.files.join(', ')}`);
      yield* tableRows(csvGrid(file.bytes, encoding ?? layout?.charset), layouts, null, false);
      return;
    }
    case 'files':
      yield* archiveRows(source, file.files, encoding);
      return;
    case 'xlsx':
      yield* workbookRows(source, file.sheets);
      return;
    case 'json':
    case 'xml':
      yield* documentRows(source, file);
      return;
    default:
      return file satisfies never;
  }
}
