import { spawn } from 'node:child_process';
import type { ChildProcessByStdio } from 'node:child_process';
import { createRequire } from 'node:module';
import type { Readable, Writable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { Problem } from '@safeguard/platform';
import { MAX_CELLS, MAX_RECORD } from './csv-rows.loader.js';
import { RefusedFile } from './refused-file.js';
import { MAX_UNPACKED, workbookEntries } from './xlsx-archive.js';

const MAX_BYTES = 20 * 1024 * 1024;
const HEAP_MB = 224;
/** Any number of cells may refer to one long text: a few kilobytes then say gigabytes. */
const MAX_CHARACTERS = 4 * MAX_UNPACKED;
const TIMEOUT_MS = 120_000;
const MAX_WAITING = 3;
/** Well within the time for which the job of an upload is held, and the gateway waits. */
const MAX_WAIT_MS = 15_000;
/** The reader knows days counted from 1904 by Excel's `1` alone; after LibreOffice's `true` everybody would be four years older. */
const MISREAD_EPOCH = /date1904\s*=\s*["'](?!(0|1|false)["'])/;
/** The type of a cell whose formula failed (`#N/A`), which the reader would give as empty. */
const ERROR_CELL = /(<(?:\w+:)?c(?:\s[^<>]*)?\st\s*=\s*)["']e["']/g;

/**
 * Runs in a process of its own: the reader builds the whole table in memory, and a hostile workbook (one cell at XFD1048576) can
 * exhaust it. It then dies alone. Every file is unpacked to at most what the directory declares before the reader sees it.
 */
const READER = `
const { inflateRawSync } = require('node:zlib');
const { readSheet } = require(process.argv[1]);
const { zipSync } = require(process.argv[2]);
const chunks = [];
const cell = (value) => value == null ? '' : value instanceof Date ? value.toISOString().replace('T00:00:00.000Z', '') : String(value);
process.stdin.on('data', (chunk) => chunks.push(chunk)).on('end', async () => {
  try {
    const given = Buffer.concat(chunks);
    const bytes = given.subarray(given.indexOf(10) + 1);
    const parts = {};
    for (const { name, at, compressed, size, method } of JSON.parse(given.subarray(0, given.indexOf(10)))) {
      const packed = bytes.subarray(at, at + compressed);
      const part = (method === 8 ? inflateRawSync(packed, { maxOutputLength: size + 1 }) : packed).toString('latin1');
      if (part.length !== size) throw new Error('size');
      if (name === 'xl/workbook.xml' && ${String(MISREAD_EPOCH)}.test(part)) process.exit(4);
      parts[name] = Buffer.from(part.replace(${String(ERROR_CELL)}, '$1"str"'), 'latin1');
    }
    // The reader unpacks whatever it finds in an archive, so it gets one of the checked parts alone.
    const book = zipSync(parts, { level: 0 });
    const rows = await readSheet(book.buffer.slice(book.byteOffset, book.byteOffset + book.length), 1);
    let characters = 0;
    for (const row of rows) {
      if (row.length > ${String(MAX_CELLS)}) process.exit(5);
      const cells = row.map(cell);
      const size = cells.reduce((sum, text) => sum + text.length, 0);
      characters += size + cells.length;
      if (size > ${String(MAX_RECORD)} || characters > ${String(MAX_CHARACTERS)}) process.exit(5);
      if (!process.stdout.write(JSON.stringify(cells) + '\\n')) await new Promise((go) => process.stdout.once('drain', go));
    }
  } catch { process.exitCode = 3; }
});
`;

async function gathered(bytes: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of bytes) {
    size += chunk.length;
    if (size > MAX_BYTES) throw new RefusedFile('xlsx-size', `a workbook may have ${String(MAX_BYTES / 1024 / 1024)} MB: send it as CSV`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** No more is read than is asked for. A reader that is ended may leave half a line. */
async function* wholeLines(output: Readable): AsyncGenerator<string> {
  let rest = '';
  for await (const text of output.setEncoding('utf8') as AsyncIterable<string>) {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    yield* lines;
  }
}

let lastReader: Promise<void> = Promise.resolve();
let waiting = 0;
const busy = (): Problem => new Problem('service-unavailable', 503, 'Other workbooks are being read. Try again later.');

/** One reader at a time, since two have more memory than the service may. Answers how to say that this one has ended. */
async function turn(): Promise<() => void> {
  if (waiting >= MAX_WAITING) throw busy();
  const before = lastReader;
  let end!: () => void;
  lastReader = new Promise((resolve) => (end = resolve));
  waiting += 1;
  const isFree = await Promise.race([before.then(() => true), setTimeout(MAX_WAIT_MS, false, { ref: false })]);
  waiting -= 1;
  if (isFree) return end;
  void before.then(end);
  throw busy();
}

async function startReader(): Promise<{ child: ChildProcessByStdio<Writable, Readable, null>; ended: Promise<number | null> }> {
  const require = createRequire(import.meta.url);
  const libraries = [require.resolve('read-excel-file/universal'), require.resolve('fflate')];
  const end = await turn();
  try {
    const child = spawn(process.execPath, [`--max-old-space-size=${String(HEAP_MB)}`, '-e', READER, ...libraries], {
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
    return { child, ended: ended.finally(end) };
  } catch (error) {
    end();
    throw error;
  }
}

/** Rows of the first sheet of a workbook, every cell as text, dates as YYYY-MM-DD. `onSheets` hears how many sheets it has. */
export async function* xlsxRows(file: AsyncIterable<Uint8Array>, onSheets?: (count: number) => void): AsyncGenerator<string[]> {
  const bytes = await gathered(file);
  const parts = workbookEntries(bytes);
  onSheets?.(parts.filter(({ name }) => /^xl\/worksheets\/[^/]+\.xml$/.test(name)).length);
  const { child, ended } = await startReader();
  child.stdin.on('error', () => undefined).write(`${JSON.stringify(parts)}\n`);
  child.stdin.end(bytes);
  try {
    for await (const line of wholeLines(child.stdout)) yield JSON.parse(line) as string[];
    const code = await ended;
    if (code === 3) throw new RefusedFile('xlsx', 'the workbook cannot be read');
    if (code === 4) throw new RefusedFile('xlsx', 'the workbook counts days from 1904 in a way that is not read: send it as CSV');
    if (code === 5) throw new RefusedFile('xlsx-size', 'a row, or the table, holds more cells or text than a register may');
    if (code !== 0) throw new RefusedFile('xlsx-size', 'the workbook needs more memory or time than a table may: send it as CSV');
  } finally {
    child.kill('SIGKILL');
  }
}
