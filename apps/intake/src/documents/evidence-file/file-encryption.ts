import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';

const FORMAT = 1;
const CHUNK = 65_536;
const TAG = 16;

/** Creates a key for one file. The key never encrypts any other content, so the chunk number is a sufficient nonce. */
export const newFileKey = (): Buffer => randomBytes(32);

/** Thrown when a file cannot be decrypted with its key, because it was altered, truncated or replaced. */
export class FileDamaged extends Error {
  override readonly name = 'FileDamaged';
}

/**
 * The nonce encodes the chunk's number and whether it is the last. Chunks therefore cannot be dropped, repeated, moved or truncated
 * undetected.
 */
function nonceOf(index: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUInt32BE(index, 7);
  nonce[11] = isLast ? 1 : 0;
  return nonce;
}

function encryptChunk(key: Buffer, index: number, isLast: boolean, plain: Buffer): Buffer {
  const cipher = createCipheriv('aes-256-gcm', key, nonceOf(index, isLast));
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

function decryptChunk(key: Buffer, index: number, isLast: boolean, chunk: Buffer): Buffer {
  if (chunk.length < TAG) throw new FileDamaged('The file ends too early.');
  const decipher = createDecipheriv('aes-256-gcm', key, nonceOf(index, isLast), { authTagLength: TAG });
  decipher.setAuthTag(chunk.subarray(-TAG));
  try {
    return Buffer.concat([decipher.update(chunk.subarray(0, -TAG)), decipher.final()]);
  } catch (cause) {
    throw new FileDamaged('The key does not open this part of the file.', { cause });
  }
}

/** Splits the source into pieces of a fixed size, and flags the last one. */
async function* pieces(source: AsyncIterable<Uint8Array>, size: number): AsyncGenerator<readonly [piece: Buffer, isLast: boolean]> {
  let waiting: Uint8Array[] = [];
  let length = 0;
  for await (const bytes of source) {
    waiting.push(bytes);
    length += bytes.length;
    if (length <= size) continue;
    const all = Buffer.concat(waiting);
    let from = 0;
    for (; all.length - from > size; from += size) yield [all.subarray(from, from + size), false];
    waiting = [all.subarray(from)];
    length = all.length - from;
  }
  yield [Buffer.concat(waiting), true];
}

/** Encrypts with AES-256-GCM chunk by chunk. Memory use does not grow with the file, and readers verify each chunk before passing it on. */
export async function* encryptFile(key: Buffer, plain: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  yield Buffer.of(FORMAT);
  let index = 0;
  for await (const [piece, isLast] of pieces(plain, CHUNK)) yield encryptChunk(key, index++, isLast, piece);
}

/** Throws `FileDamaged` at the first chunk that fails authentication. */
export async function* decryptFile(key: Buffer, bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  let index = 0;
  for await (const [piece, isLast] of pieces(withoutFormat(bytes), CHUNK + TAG)) yield decryptChunk(key, index++, isLast, piece);
}

async function* withoutFormat(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let isFirst = true;
  for await (const part of bytes) {
    if (isFirst && part.length > 0 && part[0] !== FORMAT) throw new FileDamaged('These are no sealed bytes of a known format.');
    yield isFirst ? part.subarray(1) : part;
    if (part.length > 0) isFirst = false;
  }
}
