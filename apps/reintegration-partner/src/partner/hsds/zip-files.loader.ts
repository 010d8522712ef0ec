import { inflateRawSync } from 'node:zlib';

const END = Buffer.from('PK\u0005\u0006', 'latin1');
const ENTRY = 0x02014b50;
const ZIP64_LOCATOR = 0x07064b50;
/** The number stands in the extra field of ZIP64, which some programs write however small the file. */
const ELSEWHERE = 0xffffffff;
const ZIP64_FIELD = 1;
const STORED = 0;
const DEFLATED = 8;

export interface ZipFile {
  readonly path: string;
  /** Unpacked, as the ZIP states it; `unpack` throws rather than give more or less. */
  readonly size: number;
  readonly unpack: () => Buffer;
}

/** Throws on what is no ZIP. Not by fflate: it believes the size that a file states, unpacks gigabytes beyond it and drops them. */
export function* zipFiles(zip: Buffer): Generator<ZipFile> {
  const end = zip.lastIndexOf(END);
  const end64 = zip.readUInt32LE(end - 20) === ZIP64_LOCATOR ? zip.readUInt32LE(end - 12) : null;
  let at = zip.readUInt32LE(end64 === null ? end + 16 : end64 + 48);
  for (let left = end64 === null ? zip.readUInt16LE(end + 10) : zip.readUInt32LE(end64 + 32); left > 0; left -= 1) {
    if (zip.readUInt32LE(at) !== ENTRY) throw new Error('no entry of a ZIP');
    const extra = at + 46 + zip.readUInt16LE(at + 28);
    const comment = extra + zip.readUInt16LE(at + 30);
    const method = zip.readUInt16LE(at + 10);
    const stated = [24, 20, 42].map((offset) => zip.readUInt32LE(at + offset));
    const [size = 0, packedSize = 0, header = 0] = widened(stated, zip.subarray(extra, comment));
    const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
    yield { path: zip.toString('utf8', at + 46, extra), size, unpack: () => unpack(zip.subarray(start, start + packedSize), method, size) };
    at = comment + zip.readUInt16LE(at + 32);
  }
}

function widened(stated: readonly number[], extra: Buffer): readonly number[] {
  if (!stated.includes(ELSEWHERE)) return stated;
  let at = 0;
  while (extra.readUInt16LE(at) !== ZIP64_FIELD) at += 4 + extra.readUInt16LE(at + 2);
  let taken = 0;
  return stated.map((each) => (each === ELSEWHERE ? Number(extra.readBigUInt64LE(at + 4 + 8 * taken++)) : each));
}

function unpack(packed: Buffer, method: number, size: number): Buffer {
  if (method !== STORED && method !== DEFLATED) throw new Error('unknown compression');
  // One chunk, so that the content is not held twice while chunks are put together.
  const content = method === STORED ? packed : inflateRawSync(packed, { maxOutputLength: size + 1, chunkSize: size + 64 });
  if (content.length !== size) throw new Error('not of the size that is stated');
  return content;
}
