import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';

const CHUNK = 1 << 24;
const STRETCH = 4_096;
/** Most of a write-ahead log and of a queue's files is room that nothing was written to yet. With the rest of what begins at a stretch's end. */
const UNWRITTEN = Buffer.alloc(STRETCH + 3);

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

function* filesBelow(folder: string): Generator<string> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) yield* filesBelow(path);
    else if (entry.isFile()) yield path;
  }
}

type Wanted = readonly [encoding: string, bytes: Buffer, value: string];

/** Few enough to stay in the processor's cache, enough that nearly all stay empty. */
const SLOT_BITS = 18;
const slotOf = (fourBytes: number): number => Math.imul(fourBytes, 0x9e3779b1) >>> (32 - SLOT_BITS);

/** Adds the places from `from` up to `to` whose four bytes fall into a slot that is taken. By itself, since it sees every byte of a database. */
function addLikely(places: number[], part: Buffer, from: number, to: number, taken: Uint8Array): void {
  let last = part.readUIntBE(from, 3);
  for (let at = from; at < to; at += 1) {
    last = (last << 8) | (part[at + 3] as number);
    if (taken[slotOf(last)] === 1) places.push(at);
  }
}

/** Looks for everything wanted in one pass, however much that is. Each is called once, with where it is first. */
function searcher(wanted: readonly Wanted[]): (part: Buffer, found: (one: Wanted, index: number) => void) => void {
  const taken = new Uint8Array(1 << SLOT_BITS);
  const beginning = new Map<number, Wanted[]>();
  for (const one of wanted) {
    const first = one[1].readInt32BE(0);
    taken[slotOf(first)] = 1;
    beginning.set(first, [...(beginning.get(first) ?? []), one]);
  }
  return (part, found) => {
    const places: number[] = [];
    for (let from = 0; from < part.length - 3; from += STRETCH) {
      if (UNWRITTEN.equals(part.subarray(from, from + UNWRITTEN.length))) continue;
      addLikely(places, part, from, Math.min(from + STRETCH, part.length - 3), taken);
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

/** Where any of these values is written down below a folder. */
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
