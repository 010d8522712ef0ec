import { RefusedFile } from './refused-file.js';

/** One file of the archive, as its directory declares it. */
export interface ArchiveEntry {
  readonly name: string;
  readonly method: number;
  readonly at: number;
  readonly compressed: number;
  readonly size: number;
}

/** Unpacked size of everything that is read: about 25,000 rows of HTCDS; larger tables come as CSV. */
export const MAX_UNPACKED = 40 * 1024 * 1024;
/** Of styles and of the list of sheets, of which the reader makes an object for every few bytes. */
const MAX_BESIDE_CELLS = 4 * 1024 * 1024;
const MAX_ENTRIES = 500;
const END_SIGNATURE = 0x06054b50;
const ENTRY_SIGNATURE = 0x02014b50;
const LOCAL_SIGNATURE = 0x04034b50;
const ENCRYPTED = 1;
const STORED = 0;
const DEFLATED = 8;

const broken = (detail: string): RefusedFile => new RefusedFile('xlsx', detail);

function endOfDirectory(bytes: Buffer): number {
  for (let at = bytes.length - 22; at >= Math.max(0, bytes.length - 22 - 0xffff); at -= 1) {
    if (bytes.readUInt32LE(at) === END_SIGNATURE) return at;
  }
  throw broken('the file is no XLSX workbook');
}

function entryAt(bytes: Buffer, at: number): { entry: ArchiveEntry; next: number } {
  if (at + 46 > bytes.length || bytes.readUInt32LE(at) !== ENTRY_SIGNATURE) throw broken('the archive directory is damaged');
  const nameLength = bytes.readUInt16LE(at + 28);
  const next = at + 46 + nameLength + bytes.readUInt16LE(at + 30) + bytes.readUInt16LE(at + 32);
  const local = bytes.readUInt32LE(at + 42);
  if (local + 30 > bytes.length || bytes.readUInt32LE(local) !== LOCAL_SIGNATURE) throw broken('the archive directory is damaged');
  if ((bytes.readUInt16LE(at + 8) & ENCRYPTED) !== 0) throw broken('the workbook is protected by a password');
  const entry = {
    name: bytes.toString('utf8', at + 46, at + 46 + nameLength),
    method: bytes.readUInt16LE(at + 10),
    at: local + 30 + bytes.readUInt16LE(local + 26) + bytes.readUInt16LE(local + 28),
    compressed: bytes.readUInt32LE(at + 20),
    size: bytes.readUInt32LE(at + 24),
  };
  if (entry.method !== STORED && entry.method !== DEFLATED) throw broken('the archive uses a compression that is not read');
  if (entry.at + entry.compressed > bytes.length) throw broken('the archive directory is damaged');
  return { entry, next };
}

/**
 * The files of a workbook that are read, if together they unpack to a bearable size: a few kilobytes may claim gigabytes. What they
 * really unpack to is held against this directory where they are unpacked.
 */
export function workbookEntries(bytes: Buffer): ArchiveEntry[] {
  const end = endOfDirectory(bytes);
  const count = bytes.readUInt16LE(end + 10);
  if (count > MAX_ENTRIES) throw broken('the archive holds too many files for a workbook');
  const entries: ArchiveEntry[] = [];
  let at = bytes.readUInt32LE(end + 16);
  for (let index = 0; index < count; index += 1) {
    const { entry, next } = entryAt(bytes, at);
    entries.push(entry);
    at = next;
  }
  const read = entries.filter(({ name }) => name.endsWith('.xml') || name.endsWith('.rels'));
  if (!read.some(({ name }) => name === 'xl/workbook.xml')) throw broken('the file is no XLSX workbook');
  if (read.reduce((sum, { size }) => sum + size, 0) > MAX_UNPACKED) {
    throw new RefusedFile('xlsx-size', `the workbook unpacks to more than ${String(MAX_UNPACKED / 1024 / 1024)} MB: send it as CSV`);
  }
  if (read.some(({ name, size }) => size > MAX_BESIDE_CELLS && !/^xl\/(worksheets\/[^/]+|sharedStrings|calcChain)\.xml$/.test(name)))
    throw new RefusedFile('xlsx-size', 'the workbook holds too much beside its cells: send it as CSV');
  return read;
}
