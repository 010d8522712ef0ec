import { Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { through, unpackedSize, zipEntries } from '@safeguard/uploads';
import type { ZipEntry } from '@safeguard/uploads';
import { refused, RefusedImport } from '../import-format.js';
import { readJson, readXml, withoutCoordinates } from './document.loader.js';
import { readSheets } from './workbook.loader.js';
import type { Sheets, SheetSelection } from './workbook.loader.js';

/** A file whose format was detected from its first bytes, regardless of its name. */
export type OpenedFile =
  | { readonly format: 'csv'; readonly bytes: AsyncIterable<Uint8Array> }
  | { readonly format: 'files'; readonly files: readonly { readonly name: string; readonly bytes: () => AsyncIterable<Uint8Array> }[] }
  | { readonly format: 'xlsx'; readonly sheets: Sheets }
  | { readonly format: 'json' | 'xml'; readonly document: unknown };

const MEGABYTE = 1024 * 1024;
/** Limits for files that are held whole in memory. An archive is unpacked as a stream, but workbooks and documents are parsed whole. */
const MAX_ARCHIVE_BYTES = 64 * MEGABYTE;
const MAX_WORKBOOK_BYTES = 20 * MEGABYTE;
const MAX_DOCUMENT_BYTES = 8 * MEGABYTE;
const MAX_ENTRIES = 1_000;
/** The workbook of all Worldwide Governance Indicators unpacks to 17 MB. */
const WORKBOOK_UNPACKED = 24 * MEGABYTE;
/** The limit when only some sheets and columns are kept. The World Bank's workbook with source data is a file of 10 MB. */
const SELECTED_UNPACKED = 256 * MEGABYTE;
/** GeoJSON is mostly outlines, which are dropped before parsing. GDACS's file has 4 MB on a quiet day. */
const MAX_GEOJSON_BYTES = 32 * MEGABYTE;
/** The limit for streamed files. The whole of UCDP GED has about 250 MB. */
const MAX_STREAMED_BYTES = 1024 * MEGABYTE;

async function readAll(bytes: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of bytes) {
    size += chunk.length;
    if (size > maxBytes) throw refused('file', 'size', `a file of this kind has at most ${String(maxBytes / MEGABYTE)} MB`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

async function* atMost(bytes: AsyncIterable<Uint8Array>, maxBytes: number, detail: string): AsyncGenerator<Uint8Array> {
  let size = 0;
  try {
    for await (const chunk of bytes) {
      size += chunk.length;
      if (size > maxBytes) throw refused('file', 'unpacked-size', detail);
      yield chunk;
    }
  } catch (error) {
    if (error instanceof RefusedImport || (error as { code?: string }).code?.startsWith('Z_') !== true) throw error;
    throw refused('file', 'archive', 'the compressed file is damaged or truncated');
  }
}

/** Returns the first bytes of a stream, and a new stream that still yields the complete content. */
export async function peek(bytes: AsyncIterable<Uint8Array>, length = 512): Promise<{ head: Buffer; whole: AsyncGenerator<Uint8Array> }> {
  const source = bytes[Symbol.asyncIterator]();
  const chunks: Uint8Array[] = [];
  let size = 0;
  while (size < length) {
    const next = await source.next();
    if (next.done === true) break;
    chunks.push(next.value);
    size += next.value.length;
  }
  return {
    head: Buffer.concat(chunks).subarray(0, length),
    whole: (async function* () {
      yield* chunks;
      for (let next = await source.next(); next.done !== true; next = await source.next()) yield next.value;
    })(),
  };
}

const unpacksTooFar = (maxBytes: number): RefusedImport =>
  refused('file', 'unpacked-size', `the archive unpacks to more than ${String(maxBytes / MEGABYTE)} MB`);

async function openWorkbook(archive: Buffer, entries: readonly ZipEntry[], selection: SheetSelection | undefined): Promise<Sheets> {
  if (archive.length > MAX_WORKBOOK_BYTES)
    throw refused('file', 'size', `a workbook has at most ${String(MAX_WORKBOOK_BYTES / MEGABYTE)} MB`);
  const size = unpackedSize(entries);
  if (size <= WORKBOOK_UNPACKED) return readSheets(entries, selection);
  if (selection === undefined) throw unpacksTooFar(WORKBOOK_UNPACKED);
  if (size > SELECTED_UNPACKED) throw unpacksTooFar(SELECTED_UNPACKED);
  const sheets = await readSheets(entries, { ...selection, isExclusive: true });
  if (sheets.size === 0) throw unpacksTooFar(WORKBOOK_UNPACKED);
  return sheets;
}

async function openArchive(archive: Buffer, selection: SheetSelection | 'unopened' | undefined): Promise<OpenedFile> {
  const entries = await zipEntries(archive, (detail) => refused('file', 'archive', detail), MAX_ENTRIES);
  if (entries.some(({ name }) => name === 'xl/workbook.xml')) {
    if (selection === 'unopened') return { format: 'csv', bytes: Readable.from([archive]) };
    return { format: 'xlsx', sheets: await openWorkbook(archive, entries, selection) };
  }
  if (unpackedSize(entries) > MAX_STREAMED_BYTES) throw unpacksTooFar(MAX_STREAMED_BYTES);
  const files = entries.filter(({ name }) => !name.endsWith('/') && !name.startsWith('__MACOSX/'));
  return { format: 'files', files: files.map((entry) => ({ name: entry.name, bytes: () => entry.content() })) };
}

/**
 * Opens a file that arrives as a stream. Text tables are passed on as a stream, and other formats are read up to a size limit. With
 * `unopened`, a workbook is passed on like text, for `readTable`, which reads both.
 */
export async function openFile(
  stream: AsyncIterable<Uint8Array>,
  selection?: SheetSelection | 'unopened',
  compressed = false,
): Promise<OpenedFile> {
  const { head, whole } = await peek(stream);
  if (head.length === 0) throw refused('file', 'empty', 'the file is empty');
  if (head[0] === 0x50 && head[1] === 0x4b) return openArchive(await readAll(whole, MAX_ARCHIVE_BYTES), selection);
  if (head[0] === 0x1f && head[1] === 0x8b && !compressed) {
    const inner = through<Uint8Array, Uint8Array>(whole, createGunzip());
    return openFile(
      atMost(inner, MAX_STREAMED_BYTES, `the file unpacks to more than ${String(MAX_STREAMED_BYTES / MEGABYTE)} MB`),
      selection,
      true,
    );
  }
  if (head[0] === 0xd0 && head[1] === 0xcf)
    throw refused('file', 'format', 'a workbook of the old form (.xls) is not read: save it as XLSX');
  const start = head
    .toString('latin1')
    .replace(/^\u00ef\u00bb\u00bf/, '')
    .trimStart();
  if (start.startsWith('{') && start.includes('"FeatureCollection"')) {
    const properties = withoutCoordinates(await readAll(whole, MAX_GEOJSON_BYTES));
    if (properties.length > MAX_DOCUMENT_BYTES)
      throw refused('file', 'size', `has more than ${String(MAX_DOCUMENT_BYTES / MEGABYTE)} MB besides its coordinates`);
    return { format: 'json', document: readJson(properties) };
  }
  if (start.startsWith('{') || start.startsWith('['))
    return { format: 'json', document: readJson(await readAll(whole, MAX_DOCUMENT_BYTES)) };
  if (start.startsWith('<')) return { format: 'xml', document: readXml(await readAll(whole, MAX_DOCUMENT_BYTES)) };
  return { format: 'csv', bytes: whole };
}
