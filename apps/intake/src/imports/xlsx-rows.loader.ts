import { spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { RefusedFile } from './refused-file.js';
import { workbookEntries } from './xlsx-archive.js';

const MAX_BYTES = 20 * 1024 * 1024;
const HEAP_MB = 320;
const TIMEOUT_MS = 120_000;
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
    for (const row of rows) {
      if (!process.stdout.write(JSON.stringify(row.map(cell)) + '\\n')) await new Promise((go) => process.stdout.once('drain', go));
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

/** Rows of the first sheet of a workbook, every cell as text, dates as YYYY-MM-DD. `onSheets` hears how many sheets it has. */
export async function* xlsxRows(file: AsyncIterable<Uint8Array>, onSheets?: (count: number) => void): AsyncGenerator<string[]> {
  const bytes = await gathered(file);
  const parts = workbookEntries(bytes);
  onSheets?.(parts.filter(({ name }) => /^xl\/worksheets\/[^/]+\.xml$/.test(name)).length);
  const require = createRequire(import.meta.url);
  const libraries = [require.resolve('read-excel-file/universal'), require.resolve('fflate')];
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
  child.stdin.on('error', () => undefined).write(`${JSON.stringify(parts)}\n`);
  child.stdin.end(bytes);
  try {
    for await (const line of createInterface({ input: child.stdout, crlfDelay: Infinity })) yield JSON.parse(line) as string[];
    const code = await ended;
    if (code === 3) throw new RefusedFile('xlsx', 'the workbook cannot be read');
    if (code === 4) throw new RefusedFile('xlsx', 'the workbook counts days from 1904 in a way that is not read: send it as CSV');
    if (code !== 0) throw new RefusedFile('xlsx-size', 'the workbook needs more memory or time than a table may: send it as CSV');
  } finally {
    child.kill('SIGKILL');
  }
}
