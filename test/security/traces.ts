import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';

const CHUNK = 1 << 24;
/** Most of a write-ahead log and of a queue's files is room that nothing was written to yet. */
const UNWRITTEN = Buffer.alloc(4_096);

/** A value in the clear and in the encodings in which systems write things down: wide text, hex, base64 wherever it begins, percent signs. */
export function encodingsOf(value: string): ReadonlyMap<string, Buffer> {
  const wide = Buffer.from(value, 'utf16le');
  const base64 = [0, 1, 2].map((before) => {
    const text = Buffer.concat([Buffer.alloc(before), Buffer.from(value)]).toString('base64');
    // Characters that share bits with what stands around the value are left out.
    return text.slice(before === 0 ? 0 : before + 1, Math.floor(((before + value.length) * 8) / 6));
  });
  const texts = {
    plain: value,
    upper: value.toUpperCase(),
    capital: value.charAt(0).toUpperCase() + value.slice(1),
    hex: Buffer.from(value).toString('hex'),
    HEX: Buffer.from(value).toString('hex').toUpperCase(),
    percent: [...Buffer.from(value)].map((byte) => `%${byte.toString(16).toUpperCase()}`).join(''),
    reversed: [...value].reverse().join(''),
    ...Object.fromEntries(base64.map((text, index) => [`base64+${String(index)}`, text])),
  };
  return new Map([
    ...Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)] as const),
    ['utf16le', wide],
    ['utf16be', Buffer.from(wide).swap16()],
  ]);
}

function* filesBelow(folder: string, except: readonly string[]): Generator<string> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (except.includes(path)) continue;
    if (entry.isDirectory()) yield* filesBelow(path, except);
    else if (entry.isFile()) yield path;
  }
}

type Wanted = readonly [encoding: string, bytes: Buffer];

/**
 * Looks for everything wanted in one pass, however much that is: most places are told by three bytes to begin nothing. Each is called once,
 * with where it is first.
 */
function searcher(wanted: readonly Wanted[]): (part: Buffer, found: (encoding: string, index: number) => void) => void {
  const begins = new Uint8Array(1 << 24);
  const beginning = new Map<number, Wanted[]>();
  for (const one of wanted) {
    const first = one[1].readUIntBE(0, 3);
    begins[first] = 1;
    beginning.set(first, [...(beginning.get(first) ?? []), one]);
  }
  return (part, found) => {
    const seen = new Set<Buffer>();
    let last = 0;
    for (let end = 0; end < part.length; end += 1) {
      while (end % UNWRITTEN.length === 0 && UNWRITTEN.equals(part.subarray(end, end + UNWRITTEN.length))) {
        end += UNWRITTEN.length;
        last = 0;
      }
      last = ((last << 8) | (part[end] as number)) & 0xffffff;
      if (begins[last] === 0 || end < 2) continue;
      for (const [encoding, bytes] of beginning.get(last) ?? []) {
        if (seen.has(bytes) || part.compare(bytes, 0, bytes.length, end - 2, Math.min(end - 2 + bytes.length, part.length)) !== 0) continue;
        seen.add(bytes);
        found(encoding, end - 2);
      }
    }
  };
}

/** Where any of these values is written down below a folder, but for some paths: file, encoding, and what stands around it. */
export function tracesBelow(folder: string, values: readonly string[], except: readonly string[] = []): string[] {
  const wanted = values.flatMap((value) => [...encodingsOf(value)]);
  const overlap = Math.max(...wanted.map(([, bytes]) => bytes.length));
  const buffer = Buffer.alloc(CHUNK + overlap);
  const found: string[] = [];
  const search = searcher(wanted);
  for (const file of filesBelow(folder, except)) {
    const descriptor = openSync(file, 'r');
    for (let at = 0; at < statSync(file).size; at += CHUNK) {
      const part = buffer.subarray(0, readSync(descriptor, buffer, 0, buffer.length, at));
      search(part, (encoding, index) => {
        const around = part.subarray(Math.max(0, index - 80), index + 80).toString('latin1');
        found.push(`${file} (${encoding}): ${around.replace(/[^ -~]+/g, '·')}`);
      });
    }
    closeSync(descriptor);
  }
  return found;
}
