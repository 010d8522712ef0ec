import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { FileDamaged, newFileKey, decryptFile, encryptFile } from './file-encryption.js';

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
  '%i bytes survive a round trip, regardless of how the stream is split',
  async (length) => {
    const [key, plain] = [newFileKey(), randomBytes(length)];
    for (const size of [1_000, CHUNK, 300_000]) {
      const encrypted = await whole(encryptFile(key, inPieces(plain, size)));
      // A very short plaintext may appear in the ciphertext by chance.
      expect(length >= 32 && encrypted.includes(plain.subarray(0, 32))).toBe(false);
      expect((await whole(decryptFile(key, inPieces(encrypted, size + 7)))).equals(plain)).toBe(true);
    }
  },
);

test('decryption fails for a flipped bit, a truncated end, and a missing, moved or foreign chunk', async () => {
  const [key, plain] = [newFileKey(), randomBytes(4 * CHUNK)];
  const encrypted = await whole(encryptFile(key, inPieces(plain, CHUNK)));
  const part = CHUNK + 16;
  const [first, second, rest] = [
    encrypted.subarray(1, 1 + part),
    encrypted.subarray(1 + part, 1 + 2 * part),
    encrypted.subarray(1 + 2 * part),
  ];
  const changed = Buffer.from(encrypted);
  changed[CHUNK] = (changed[CHUNK] ?? 0) ^ 1;
  const format = encrypted.subarray(0, 1);
  const broken = {
    changed,
    'cut at a chunk': encrypted.subarray(0, 1 + 2 * part),
    'cut in a chunk': encrypted.subarray(0, 1 + part + 100),
    'left out': Buffer.concat([format, first, rest]),
    moved: Buffer.concat([format, second, first, rest]),
    'nothing left': format,
    'another format': Buffer.concat([Buffer.of(9), encrypted.subarray(1)]),
  };
  for (const [name, bytes] of Object.entries(broken)) {
    await expect(whole(decryptFile(key, inPieces(bytes, 50_000))).then(() => name)).rejects.toThrow(FileDamaged);
  }
  await expect(whole(decryptFile(newFileKey(), inPieces(encrypted, 50_000)))).rejects.toThrow(FileDamaged);
});
