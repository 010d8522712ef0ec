import { Readable } from 'node:stream';
import { zipArchive } from './zip-archive.js';
import type { ArchivedFile } from './zip-archive.js';

/** What an archive ends with, once its files went by. */
async function endOfArchive(files: Iterable<ArchivedFile>): Promise<{ directory: Buffer; end: Buffer; bytes: number }> {
  const last: Buffer[] = [];
  let bytes = 0;
  for await (const piece of zipArchive(files)) {
    last.splice(0, last.length - 1);
    last.push(piece);
    bytes += piece.length;
  }
  const [directory, end] = last;
  return { directory: directory!, end: end!, bytes };
}
function* files(count: number, content: readonly Buffer[]): Generator<ArchivedFile> {
  for (let at = 0; at < count; at += 1) yield { name: String(at), content: () => Readable.from(content) };
}

test('few files end as any reader knows it', async () => {
  const { end } = await endOfArchive(files(3, [Buffer.from('x')]));
  expect([end.length, end.readUInt32LE(0), end.readUInt16LE(10)]).toEqual([22, 0x0605_4b50, 3]);
});

test('more files than the old format counts are all there', async () => {
  const { end, bytes } = await endOfArchive(files(66_000, []));
  expect([end.readUInt32LE(0), end.readBigUInt64LE(32)]).toEqual([0x0606_4b50, 66_000n]);
  expect(end.readUInt32LE(end.length - 42)).toBe(0x0706_4b50);
  expect(end.readBigUInt64LE(end.length - 34)).toBe(BigInt(bytes - end.length));
});

if (process.env['TEST_FULL'] === '1')
  test('a file beyond four gigabytes is found', async () => {
    const large = Buffer.alloc(32 * 1_048_576);
    const { directory, end, bytes } = await endOfArchive(files(130, [large]));
    // The last entry ends with where its file begins: that file is the last thing before the directory.
    const begins = bytes - end.length - directory.length - large.length - 16 - 30 - '129'.length;
    expect(begins).toBeGreaterThan(2 ** 32);
    expect(directory.readBigUInt64LE(directory.length - 8)).toBe(BigInt(begins));
  }, 60_000);
