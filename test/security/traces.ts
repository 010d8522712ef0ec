import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';

const CHUNK = 1 << 24;
const BLOCK_BYTES = 4_096;
/**
 * An all-zero block, which is skipped because most of a write-ahead log or queue file is unwritten. Three extra bytes cover a match that
 * starts at the block's end.
 */
const UNWRITTEN = Buffer.alloc(BLOCK_BYTES + 3);

/** Returns a value in plain text and in common encodings: UTF-16, hex, base64 at each alignment, and percent-encoding. */
export function encodingsOf(value: string): ReadonlyMap<string, Buffer> {
  const wide = Buffer.from(value, 'utf16le');
  const base64 = [0, 1, 2].map((before) => {
    const text = Buffer.concat([Buffer.alloc(before), Buffer.from(value)]).toString('base64');
    // Characters that share bits with the surrounding bytes are left out.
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

function* filesBelow(folder: string): Generator<string> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) yield* filesBelow(path);
    else if (entry.isFile()) yield path;
  }
}

type Pattern = readonly [encoding: string, bytes: Buffer, value: string];

/** Sizes the hash table so that it fits the processor's cache, and nearly all slots still stay empty. */
const SLOT_BITS = 18;
const slotOf = (fourBytes: number): number => Math.imul(fourBytes, 0x9e3779b1) >>> (32 - SLOT_BITS);

/**
 * Adds the offsets between `from` and `to` whose four bytes hash to an occupied slot. It is a separate function for speed, since it reads
 * every byte of a database.
 */
function addCandidateOffsets(places: number[], part: Buffer, from: number, to: number, taken: Uint8Array): void {
  let last = part.readUIntBE(from, 3);
  for (let at = from; at < to; at += 1) {
    last = (last << 8) | (part[at + 3] as number);
    if (taken[slotOf(last)] === 1) places.push(at);
  }
}

/** Returns a function that searches for all patterns in one pass. It reports each pattern once, at its first offset. */
function searcher(wanted: readonly Pattern[]): (part: Buffer, found: (one: Pattern, index: number) => void) => void {
  const taken = new Uint8Array(1 << SLOT_BITS);
  const beginning = new Map<number, Pattern[]>();
  for (const one of wanted) {
    const first = one[1].readInt32BE(0);
    taken[slotOf(first)] = 1;
    beginning.set(first, [...(beginning.get(first) ?? []), one]);
  }
  return (part, found) => {
    const places: number[] = [];
    for (let from = 0; from < part.length - 3; from += BLOCK_BYTES) {
      if (UNWRITTEN.equals(part.subarray(from, from + UNWRITTEN.length))) continue;
      addCandidateOffsets(places, part, from, Math.min(from + BLOCK_BYTES, part.length - 3), taken);
    }
    const seen = new Set<Buffer>();
    for (const at of places) {
      for (const one of beginning.get(part.readInt32BE(at)) ?? []) {
        const [, bytes] = one;
        if (seen.has(bytes) || !bytes.equals(part.subarray(at, at + bytes.length))) continue;
        seen.add(bytes);
        found(one, at);
      }
    }
  };
}

interface Trace {
  readonly value: string;
  readonly file: string;
  readonly encoding: string;
  readonly around: string;
}

/** Finds every occurrence of these values in the files below a folder. */
export function tracesBelow(folder: string, values: readonly string[]): Trace[] {
  const wanted = values.flatMap((value) => [...encodingsOf(value)].map((encoded) => [...encoded, value] as const));
  const overlap = Math.max(...wanted.map(([, bytes]) => bytes.length));
  const buffer = Buffer.alloc(CHUNK + overlap);
  const found: Trace[] = [];
  const search = searcher(wanted);
  for (const file of filesBelow(folder)) {
    const descriptor = openSync(file, 'r');
    for (let at = 0; at < statSync(file).size; at += CHUNK) {
      const part = buffer.subarray(0, readSync(descriptor, buffer, 0, buffer.length, at));
      search(part, ([encoding, , value], index) => {
        const around = part.subarray(Math.max(0, index - 80), index + 80).toString('latin1');
        found.push({ value, file, encoding, around: around.replace(/[^ -~]+/g, '·') });
      });
    }
    closeSync(descriptor);
  }
  return found;
}
