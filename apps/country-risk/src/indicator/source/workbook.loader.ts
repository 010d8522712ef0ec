import { spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import { refused } from '../import-format.js';
import type { ArchiveEntry } from './archive.js';

export type Cell = string | number | boolean | null;
/** Sheet name → rows of cells; dates as `YYYY-MM-DD…`. */
export type Sheets = ReadonlyMap<string, readonly (readonly Cell[])[]>;

/**
 * The largest publisher's workbook at hand is read with 32 MB of it. A process dies well above its limit: the file and its text lie outside the
 * heap, and a row that outgrows the heap is copied before that is noticed.
 */
const HEAP_MB = 96;
const LIMITS = [`--max-old-space-size=${String(HEAP_MB)}`, '--max-semi-space-size=2'];
const MOST_CELLS_BYTES = 24 * 1024 * 1024;
const TIMEOUT_MS = 120_000;

/**
 * Runs in a process of its own: the reader builds whole tables in memory, a hostile workbook (one cell at XFD1048576) can exhaust it, and
 * reading must not keep reviews waiting. It then dies alone. Every file is unpacked to at most its declared size before the reader sees it.
 * It answers in lines of JSON, a sheet's name and then each of its rows, so that neither side holds a sheet as one text.
 */
const READER = `
const { inflateRawSync } = require('node:zlib');
const library = require(process.argv[1]);
const entries = JSON.parse(process.argv[2]);
const chunks = [];
process.stdin.on('data', (chunk) => chunks.push(chunk)).on('end', async () => {
  try {
    const bytes = Buffer.concat(chunks);
    for (const { at, compressed, size, method } of entries) {
      if (method === 8 && inflateRawSync(bytes.subarray(at, at + compressed), { maxOutputLength: size + 1 }).length !== size) throw new Error('size');
    }
    const sheets = await library.default(bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.length));
    let lines = '';
    for (const { sheet, data } of sheets) {
      lines += JSON.stringify(String(sheet)) + '\\n';
      for (const row of data) {
        lines += JSON.stringify(row) + '\\n';
        if (lines.length < 65536) continue;
        await new Promise((go) => process.stdout.write(lines, go));
        lines = '';
      }
    }
    process.stdout.write(lines);
  } catch { process.exitCode = 3; }
});
`;

/** The workbook of all Worldwide Governance Indicators unpacks to 17 MB; text is held several times over while it is read. */
export const WORKBOOK_UNPACKED = 24 * 1024 * 1024;

function sheetsOf(lines: Buffer): Sheets {
  const sheets = new Map<string, Cell[][]>();
  let rows: Cell[][] = [];
  for (let at = 0, end = lines.indexOf('\n'); end !== -1; at = end + 1, end = lines.indexOf('\n', at)) {
    const line = JSON.parse(lines.toString('utf8', at, end)) as string | Cell[];
    if (typeof line === 'string') {
      rows = [];
      sheets.set(line, rows);
    } else rows.push(line);
  }
  return sheets;
}

/** Every sheet of a workbook whose archive has these entries. */
export async function readSheets(bytes: Buffer, archive: readonly ArchiveEntry[]): Promise<Sheets> {
  const entries = JSON.stringify(archive.map(({ at, compressed, size, method }) => ({ at, compressed, size, method })));
  const library = createRequire(import.meta.url).resolve('read-excel-file/universal');
  const child = spawn(process.execPath, [...LIMITS, '-e', READER, library, entries], {
    stdio: ['pipe', 'pipe', 'ignore'],
    env: {},
    timeout: TIMEOUT_MS,
    killSignal: 'SIGKILL',
  });
  const ended = new Promise<number | null>((resolve) => {
    child.on('close', resolve);
    child.on('error', () => {
      resolve(null);
    });
  });
  child.stdin.on('error', () => undefined).end(bytes);
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of child.stdout as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MOST_CELLS_BYTES) child.kill('SIGKILL');
    else chunks.push(chunk);
  }
  const code = await ended;
  if (code === 3) throw refused('file', 'xlsx', 'the workbook cannot be read');
  if (code !== 0) throw refused('file', 'xlsx-size', 'the workbook needs more memory or time than an indicator table may');
  return sheetsOf(Buffer.concat(chunks));
}
