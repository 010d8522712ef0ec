import { crc32 } from 'node:zlib';

/** One file of an archive; its bytes are asked for when it is its turn. */
export interface ArchivedFile {
  readonly name: string;
  content(): AsyncIterable<Uint8Array> | Promise<AsyncIterable<Uint8Array>>;
}

const UTF8_AND_SIZES_BEHIND = 0x0808;
const VERSION = 20;
/** Of the format in which more than this fits (Zip64); readers that do not know it open what is smaller. */
const VERSION_64 = 45;
const MOST_FILES = 0xffff;
const FARTHEST = 0xffff_ffff;
/** 1 January 1980: an archive of the same contents is the same archive. */
const NO_DATE = 0x0021_0000;

interface Written {
  readonly name: Buffer;
  readonly at: number;
  readonly bytes: number;
  readonly crc: number;
}

const long = (value: number) =>
  [
    [value % 2 ** 32, 4],
    [Math.floor(value / 2 ** 32), 4],
  ] as const;

const sizesOf = ({ crc, bytes }: Pick<Written, 'crc' | 'bytes'>): Buffer => numbers([crc, 4], [bytes, 4], [bytes, 4]);

function numbers(...fields: readonly (readonly [value: number, size: 2 | 4])[]): Buffer {
  const buffer = Buffer.alloc(fields.reduce((sum, [, size]) => sum + size, 0));
  let at = 0;
  for (const [value, size] of fields) at = buffer.writeUIntLE(value, at, size);
  return buffer;
}

/**
 * A ZIP archive (APPNOTE 6.3) as it comes into being, stored and not compressed: documents are compressed already, and whoever is owed
 * them opens the archive on any device. Holds no more than one piece of one file in memory.
 */
export async function* zipArchive(files: Iterable<ArchivedFile> | AsyncIterable<ArchivedFile>): AsyncGenerator<Buffer> {
  const written: Written[] = [];
  let at = 0;
  for await (const file of files) {
    const name = Buffer.from(file.name);
    const head = [[VERSION, 2], [UTF8_AND_SIZES_BEHIND, 2], [0, 2], [NO_DATE, 4]] as const; // prettier-ignore
    yield Buffer.concat([numbers([0x0403_4b50, 4], ...head), Buffer.alloc(12), numbers([name.length, 2], [0, 2]), name]);
    let [bytes, crc] = [0, 0];
    for await (const piece of await file.content()) {
      crc = crc32(piece, crc);
      bytes += piece.length;
      yield Buffer.from(piece);
    }
    yield Buffer.concat([numbers([0x0807_4b50, 4]), sizesOf({ crc, bytes })]);
    written.push({ name, at, bytes, crc });
    at += 30 + name.length + bytes + 16;
  }
  const directory = Buffer.concat(written.map(entryOf));
  yield directory;
  yield endOf(written.length, directory.length, at);
}

function entryOf(file: Written): Buffer {
  const isFar = file.at >= FARTHEST;
  const version = isFar ? VERSION_64 : VERSION;
  const place = isFar ? numbers([1, 2], [8, 2], ...long(file.at)) : Buffer.alloc(0);
  const head = [[0x0201_4b50, 4], [version, 2], [version, 2], [UTF8_AND_SIZES_BEHIND, 2], [0, 2], [NO_DATE, 4]] as const; // prettier-ignore
  const tail = [[file.name.length, 2], [place.length, 2], [0, 2], [0, 2], [0, 2], [0, 4], [Math.min(file.at, FARTHEST), 4]] as const; // prettier-ignore
  return Buffer.concat([numbers(...head), sizesOf(file), numbers(...tail), file.name, place]);
}

/** `bytes` of a directory of `count` files that begins `at`. */
function endOf(count: number, bytes: number, at: number): Buffer {
  const few = Math.min(count, MOST_FILES);
  const end = numbers([0x0605_4b50, 4], [0, 2], [0, 2], [few, 2], [few, 2], [bytes, 4], [Math.min(at, FARTHEST), 4], [0, 2]);
  if (count < MOST_FILES && at < FARTHEST) return end;
  const versions = [[VERSION_64, 2], [VERSION_64, 2], [0, 4], [0, 4]] as const; // prettier-ignore
  const end64 = numbers([0x0606_4b50, 4], ...long(44), ...versions, ...long(count), ...long(count), ...long(bytes), ...long(at));
  return Buffer.concat([end64, numbers([0x0706_4b50, 4], [0, 4], ...long(at + bytes), [1, 4]), end]);
}
