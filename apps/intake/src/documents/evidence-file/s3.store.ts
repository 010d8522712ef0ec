import { openAsBlob } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { S3mini } from 's3mini';
import { FileStore } from './file-store.js';

export interface S3Address {
  /** With the bucket as its path: `https://s3.example.org/evidence`. */
  readonly url: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
}

const TIMEOUT_MS = 120_000;

/** Until the answer begins: its body moves as fast as its reader, and `fetch` itself ends one of which nothing comes for five minutes. */
function answeredWithin(timeoutMs: number): typeof fetch {
  return async (url, options) => {
    const waiting = new AbortController();
    const timer = setTimeout(() => {
      waiting.abort(new DOMException('The bucket did not answer in time', 'TimeoutError'));
    }, timeoutMs);
    try {
      return await fetch(url, { ...options, redirect: 'error', signal: waiting.signal });
    } finally {
      clearTimeout(timer);
    }
  };
}

/** A bucket of any store that speaks S3. What it gets is sealed already, so the payload is not signed a second time. */
export class S3Store extends FileStore {
  private readonly bucket: S3mini;

  constructor({ url, ...address }: S3Address, timeoutMs = TIMEOUT_MS) {
    super();
    this.bucket = new S3mini({ ...address, endpoint: url, fetch: answeredWithin(timeoutMs) });
  }

  async keep(fileId: string, path: string): Promise<void> {
    // Of known length and read from disk as it is sent. `fetch` says the length itself; told a second one, undici sends nothing.
    await this.bucket.putObject(fileId, await openAsBlob(path), 'application/octet-stream', undefined, undefined, 0);
    await rm(path, { force: true });
  }

  async open(fileId: string): Promise<Readable | undefined> {
    const answer = await this.bucket.getObjectResponse(fileId);
    return answer?.body == null ? undefined : Readable.fromWeb(answer.body);
  }

  async remove(fileId: string): Promise<void> {
    await this.bucket.deleteObject(fileId);
  }
}
