import { createInflateRaw, inflateRawSync } from 'node:zlib';

/** One file of an archive, as its directory declares it. Whoever unpacks it holds it to `size`. */
export interface ZipEntry {
  readonly name: string;
  readonly at: number;
  readonly compressed: number;
  readonly size: number;
  readonly isDeflated: boolean;
}

const END = Buffer.from('PK\u0005\u0006', 'latin1');
const END_LENGTH = 22;
const ENTRY = 0x02014b50;
const LOCAL = 0x04034b50;
const ZIP64_LOCATOR = 0x07064b50;
/** The number stands in the extra field of ZIP64, which some programs write however small the file. */
const ELSEWHERE = 0xffffffff;
const ZIP64_FIELD = 1;
const ENCRYPTED = 1;
const STORED = 0;
const DEFLATED = 8;
const DAMAGED = 'the archive directory is damaged';

/**
 * The files of an archive, none of them unpacked: a few kilobytes may claim gigabytes. Throws what `refusal` makes of what is wrong.
 * Not by fflate: it believes the size that a file states, unpacks gigabytes beyond it and drops them.
 */
export function* zipEntries(zip: Buffer, refusal: (detail: string) => Error, mostEntries = Infinity): Generator<ZipEntry> {
  const end = zip.lastIndexOf(END, -END_LENGTH);
  if (end === -1 || zip.length - end > END_LENGTH + 0xffff)
    throw refusal('the file is no XLSX workbook or ZIP archive, or it is truncated');
  try {
    const end64 = end >= 20 && zip.readUInt32LE(end - 20) === ZIP64_LOCATOR ? zip.readUInt32LE(end - 12) : null;
    const count = end64 === null ? zip.readUInt16LE(end + 10) : zip.readUInt32LE(end64 + 32);
    if (count > mostEntries) throw refusal(`the archive holds more than ${String(mostEntries)} files`);
    for (let left = count, at = zip.readUInt32LE(end64 === null ? end + 16 : end64 + 48); left > 0; left -= 1) {
      if (zip.readUInt32LE(at) !== ENTRY) throw refusal(DAMAGED);
      const extra = at + 46 + zip.readUInt16LE(at + 28);
      const comment = extra + zip.readUInt16LE(at + 30);
      const stated = [24, 20, 42].map((offset) => zip.readUInt32LE(at + offset));
      const [size = 0, compressed = 0, local = 0] = widened(stated, zip.subarray(extra, comment));
      if (zip.readUInt32LE(local) !== LOCAL) throw refusal(DAMAGED);
      if ((zip.readUInt16LE(at + 8) & ENCRYPTED) !== 0) throw refusal('the archive is protected by a password');
      const method = zip.readUInt16LE(at + 10);
      if (method !== STORED && method !== DEFLATED) throw refusal('the archive uses a compression that is not read');
      const start = local + 30 + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
      if (start + compressed > zip.length) throw refusal('the file is truncated');
      yield { name: zip.toString('utf8', at + 46, extra), at: start, compressed, size, isDeflated: method === DEFLATED };
      at = comment + zip.readUInt16LE(at + 32);
    }
  } catch (error) {
    const isBeyondTheEnd = ['ERR_OUT_OF_RANGE', 'ERR_BUFFER_OUT_OF_BOUNDS'].includes((error as { code?: string }).code ?? '');
    throw isBeyondTheEnd ? refusal(DAMAGED) : error;
  }
}

function widened(stated: readonly number[], extra: Buffer): readonly number[] {
  if (!stated.includes(ELSEWHERE)) return stated;
  let at = 0;
  while (extra.readUInt16LE(at) !== ZIP64_FIELD) at += 4 + extra.readUInt16LE(at + 2);
  let taken = 0;
  return stated.map((each) => (each === ELSEWHERE ? Number(extra.readBigUInt64LE(at + 4 + 8 * taken++)) : each));
}

export const unpackedSize = (entries: readonly ZipEntry[]): number => entries.reduce((sum, { size }) => sum + size, 0);

/** Throws rather than give more or less than the entry states. */
export function unpackEntry(zip: Buffer, { at, compressed, size, isDeflated }: ZipEntry): Buffer {
  const packed = zip.subarray(at, at + compressed);
  // One chunk, so that the content is not held twice while chunks are put together.
  const content = isDeflated ? inflateRawSync(packed, { maxOutputLength: size + 1, chunkSize: size + 64 }) : packed;
  if (content.length !== size) throw new Error('not of the size that is stated');
  return content;
}

const PIECE = 64 * 1024;

/** In pieces of 64 kB at most, each unpacked when it is asked for; however much there is. */
export async function* unpackInPieces(zip: Buffer, { at, compressed, isDeflated }: ZipEntry): AsyncGenerator<Buffer> {
  const packed = zip.subarray(at, at + compressed);
  // A stream hands over all that it has ready as one.
  for await (const ready of isDeflated ? (createInflateRaw({ chunkSize: PIECE }).end(packed) as AsyncIterable<Buffer>) : [packed])
    for (let from = 0; from < ready.length; from += PIECE) yield ready.subarray(from, from + PIECE);
}
