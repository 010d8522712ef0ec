import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { FileDamaged, newFileKey, openFile, sealFile } from './file-seal.js';

function inPieces(bytes: Buffer, size: number): AsyncIterable<Buffer> {
  const starts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) => index * size);
  return Readable.from(starts.map((at) => bytes.subarray(at, at + size)));
}
async function whole(parts: AsyncIterable<Buffer>): Promise<Buffer> {
  const all: Buffer[] = [];
  for await (const part of parts) all.push(part);
  return Buffer.concat(all);
}
const CHUNK = 65_536;

test.each([1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK, 200_001])(
  '%i bytes come back as they were, in whatever pieces they travel',
  async (length) => {
    const [key, plain] = [newFileKey(), randomBytes(length)];
    for (const size of [1_000, CHUNK, 300_000]) {
      const sealed = await whole(sealFile(key, inPieces(plain, size)));
      // Any single byte may stand among the sealed ones by chance.
      expect(length >= 32 && sealed.includes(plain.subarray(0, 32))).toBe(false);
      expect((await whole(openFile(key, inPieces(sealed, size + 7)))).equals(plain)).toBe(true);
    }
  },
);

test('a changed bit, a missing end, a chunk left out, moved or of another file: none opens', async () => {
  const [key, plain] = [newFileKey(), randomBytes(4 * CHUNK)];
  const sealed = await whole(sealFile(key, inPieces(plain, CHUNK)));
  const part = CHUNK + 16;
  const [first, second, rest] = [sealed.subarray(1, 1 + part), sealed.subarray(1 + part, 1 + 2 * part), sealed.subarray(1 + 2 * part)];
  const changed = Buffer.from(sealed);
  changed[CHUNK] = (changed[CHUNK] ?? 0) ^ 1;
  const format = sealed.subarray(0, 1);
  const broken = {
    changed,
    'cut at a chunk': sealed.subarray(0, 1 + 2 * part),
    'cut in a chunk': sealed.subarray(0, 1 + part + 100),
    'left out': Buffer.concat([format, first, rest]),
    moved: Buffer.concat([format, second, first, rest]),
    'nothing left': format,
    'another format': Buffer.concat([Buffer.of(9), sealed.subarray(1)]),
  };
  for (const [name, bytes] of Object.entries(broken)) {
    await expect(whole(openFile(key, inPieces(bytes, 50_000))).then(() => name)).rejects.toThrow(FileDamaged);
  }
  await expect(whole(openFile(newFileKey(), inPieces(sealed, 50_000)))).rejects.toThrow(FileDamaged);
});
