import { createHash } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { bodyTooLarge, Problem } from '@safeguard/platform';
import { zipEntries } from '@safeguard/uploads';
import { fileTypeFromBuffer } from 'file-type';
import { ACCEPTED_KINDS, DOCX, isEmail, isFileKind, ODT } from './file-kind.js';
import type { FileKind } from './file-kind.js';
import { encryptFile } from './file-encryption.js';
import type { Scan } from './virus-scanner.client.js';

/** The number of bytes that the file-type library inspects. */
const HEAD_BYTES = 4_100;
/** How many bytes to keep from the end of the file, where a ZIP archive lists its parts. */
const TAIL_BYTES = 256 * 1024;
/** Even a scan of a blank page is larger, so a smaller file cannot be useful evidence. */
const MIN_BYTES = 200;
export const FILE_LIMIT_BYTES = 32 * 1_048_576;

export interface LoadedFile {
  readonly kind: FileKind;
  readonly bytes: number;
  /** The SHA-256 of the plain content, in hex. It is never stored; only a keyed digest of it is. */
  readonly digest: string;
}

export const refusedFile = (rule: string, detail: string): Problem =>
  new Problem('file-refused', 422, 'The file was rejected and was not stored.', { errors: [{ pointer: '#', rule, detail }] });

const wrongKind = (): Problem => refusedFile('file-type', `must be one of ${ACCEPTED_KINDS} by its content: save it as PDF`);

/**
 * Detects the file type. A ZIP archive other than ODT counts as DOCX until its end has been read, because programs write the parts in any
 * order.
 */
async function kindOf(whole: Buffer): Promise<FileKind> {
  const head = whole.subarray(0, HEAD_BYTES);
  const type = (await fileTypeFromBuffer(whole).catch(() => undefined))?.mime;
  if (head.toString('latin1', 0, 4) === 'PK\u0003\u0004') return type === ODT ? ODT : DOCX;
  if (isFileKind(type)) return type;
  if (isEmail(new TextDecoder().decode(head))) return 'message/rfc822';
  throw wrongKind();
}

/** Checks the entry names in an archive's directory. Only the archive's end is available, so the rest is filled with zeros. */
async function isDocx(tail: Buffer, bytes: number): Promise<boolean> {
  const archive = Buffer.alloc(bytes);
  tail.copy(archive, bytes - tail.length);
  const names = (await zipEntries(archive, wrongKind)).map(({ name }) => name);
  return names.some((name) => /^word\/document\d*\.xml/.test(name)) && !names.some((name) => /^word\/vbaProject/i.test(name));
}

/** Tracks the hash, size and type of a file while it streams in. */
class UploadInspector {
  readonly hash = createHash('sha256');
  private readonly head: Buffer[] = [];
  private headBytes = 0;
  private tail = Buffer.alloc(0);
  kind: FileKind | undefined;
  bytes = 0;

  constructor(private readonly scan: Scan | undefined) {}

  /** Passes the content on only once its type is known, so a file rejected by its first bytes never reaches the disk. */
  async *inspect(content: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const part of content) {
      this.bytes += part.length;
      if (this.bytes > FILE_LIMIT_BYTES) throw bodyTooLarge(FILE_LIMIT_BYTES);
      this.hash.update(part);
      if (this.kind !== undefined) {
        yield* this.forward(part);
        continue;
      }
      this.head.push(Buffer.from(part));
      this.headBytes += part.length;
      if (this.headBytes >= HEAD_BYTES) yield* this.flushHead();
    }
    if (this.kind === undefined) yield* this.flushHead();
    if (this.kind === DOCX && !(await isDocx(this.tail, this.bytes))) throw wrongKind();
  }

  private async *flushHead(): AsyncGenerator<Uint8Array> {
    const head = Buffer.concat(this.head.splice(0));
    if (head.length < MIN_BYTES) throw refusedFile('file-empty', `must hold at least ${MIN_BYTES} bytes`);
    this.kind = await kindOf(head);
    yield* this.forward(head);
  }

  private async *forward(part: Uint8Array): AsyncGenerator<Uint8Array> {
    if (this.kind === DOCX) this.tail = Buffer.concat([this.tail, part]).subarray(-TAIL_BYTES);
    await this.scan?.write(part);
    yield part;
  }
}

/**
 * Streams an upload into an encrypted file on disk in one pass. On the way it determines type, size and digest, and feeds the virus
 * scanner.
 */
export async function loadFile(content: AsyncIterable<Uint8Array>, key: Buffer, path: string, scan?: Scan): Promise<LoadedFile> {
  const inspector = new UploadInspector(scan);
  await pipeline(
    Readable.from(encryptFile(key, inspector.inspect(content))),
    createWriteStream(path, { flags: 'wx', mode: 0o600, flush: true }),
  );
  if (inspector.kind === undefined) throw new Error('a file without a kind was loaded');
  return { kind: inspector.kind, bytes: inspector.bytes, digest: inspector.hash.digest('hex') };
}
