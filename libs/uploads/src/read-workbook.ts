import { spawn } from 'node:child_process';
import type { ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import type { Readable, Writable } from 'node:stream';
import { Problem, Turns } from '@safeguard/platform';
import type { ZipEntry } from './zip-entries.js';

export interface WorkbookReader {
  /** Options of Node that bound its heap. */
  readonly limits: readonly string[];
  /**
   * JavaScript that defines `async function* answers(library, book)`, where `library` is read-excel-file, and may define
   * `function prepared(name, part)`, whose result is read in place of a part. Either refuses by throwing an exit code above 3.
   */
  readonly program: string;
  /** By exit code; one that is neither `UNREADABLE` nor the program's says that memory or time ran out. */
  readonly refusal: (code: number | null) => Error;
}

export const UNREADABLE = 3;
const TIMEOUT_MS = 120_000;
/** Excel allows 255 characters; the time in which the library reads a number format grows with the square of its length. */
const LONG_FORMAT = /formatCode\s*=\s*("[^"]{1000}|'[^']{1000})/;

/**
 * The library unpacks whatever it finds in an archive, so it gets one of the checked parts alone. Its clock stands: it halves the pieces
 * in which it parses a sheet while one takes more than 7 ms, and begins an unfinished tag anew with each, so that one long tag took minutes.
 */
const AROUND_PROGRAM = `
const began = Date.now();
Date.now = () => began;
function checkedBook(given) {
  const bytes = given.subarray(given.indexOf(10) + 1);
  const parts = {};
  for (const { name, at, compressed, size, isDeflated } of JSON.parse(given.subarray(0, given.indexOf(10)))) {
    const packed = bytes.subarray(at, at + compressed);
    const part = isDeflated ? require('node:zlib').inflateRawSync(packed, { maxOutputLength: size + 1, chunkSize: size + 64 }) : packed;
    if (part.length !== size) throw new Error('size');
    if (part.includes('formatCode') && ${String(LONG_FORMAT)}.test(part.toString('latin1'))) throw new Error('format');
    parts[name] = globalThis.prepared?.(name, part) ?? part;
  }
  return require(process.argv[2]).zipSync(parts, { level: 0 }).buffer;
}
const chunks = [];
process.stdin.on('data', (chunk) => chunks.push(chunk)).on('end', async () => {
  let lines = '';
  try {
    for await (const answer of answers(require(process.argv[1]), checkedBook(Buffer.concat(chunks.splice(0))))) {
      lines += JSON.stringify(answer) + '\\n';
      if (lines.length < 65536) continue;
      await new Promise((go) => process.stdout.write(lines, go));
      lines = '';
    }
  } catch (thrown) { process.exitCode = Number.isInteger(thrown) ? thrown : ${String(UNREADABLE)}; }
  process.stdout.write(lines);
});
`;

const readers = new Turns('Other workbooks are being read. Try again later.');

async function start(
  reader: WorkbookReader,
): Promise<{ child: ChildProcessByStdio<Writable, Readable, null>; ended: Promise<number | null> }> {
  const require = createRequire(import.meta.url);
  const libraries = [require.resolve('read-excel-file/universal'), require.resolve('fflate')];
  const end = await readers.take();
  try {
    const child = spawn(process.execPath, [...reader.limits, '-e', reader.program + AROUND_PROGRAM, ...libraries], {
      stdio: ['pipe', 'pipe', 'ignore'],
      env: {},
      timeout: TIMEOUT_MS,
      killSignal: 'SIGKILL',
    });
    await once(child, 'spawn');
    const ended = new Promise<number | null>((resolve) => child.on('close', resolve).on('error', () => undefined));
    return { child, ended: ended.finally(end) };
  } catch (cause) {
    end();
    throw Object.assign(new Problem('service-unavailable', 503, 'No workbook can be read now. Try again later.'), { cause });
  }
}

/** The files of a workbook that are read. */
export const workbookParts = (entries: readonly ZipEntry[]): ZipEntry[] => entries.filter(({ name }) => /\.(xml|rels)$/.test(name));

/**
 * What the program answers, in lines of JSON that come in pieces as they are asked for. It runs in a process of its own, one at a time:
 * the library builds whole tables in memory, and a hostile workbook (one cell at XFD1048576) can exhaust it. It then dies alone.
 */
export async function* readWorkbook(zip: Buffer, parts: readonly ZipEntry[], reader: WorkbookReader): AsyncGenerator<Buffer> {
  const { child, ended } = await start(reader);
  try {
    child.stdin.on('error', () => undefined).write(`${JSON.stringify(parts)}\n`);
    child.stdin.end(zip);
    yield* child.stdout as AsyncIterable<Buffer>;
    const code = await ended;
    if (code !== 0) throw reader.refusal(code);
  } finally {
    child.kill('SIGKILL');
  }
}
