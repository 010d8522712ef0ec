import { openAsBlob } from 'node:fs';
import { rm } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { S3mini } from 's3mini';
import { FileStore } from './file-store.js';

export interface S3Address {
  /** The store's URL with the bucket as its path: `https://s3.example.org/evidence`. */
  readonly url: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
}

const TIMEOUT_MS = 120_000;

/**
 * Limits only the wait for the response headers. The body moves at its reader's pace, and `fetch` itself aborts a body that stalls for five
 * minutes.
 */
function fetchWithTimeout(timeoutMs: number): typeof fetch {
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

/** Stores files in any S3-compatible bucket. They are already encrypted and authenticated, so the payload is not signed again. */
export class S3Store extends FileStore {
  private readonly bucket: S3mini;

  constructor({ url, ...address }: S3Address, timeoutMs = TIMEOUT_MS) {
    super();
    this.bucket = new S3mini({ ...address, endpoint: url, fetch: fetchWithTimeout(timeoutMs) });
  }

  async save(fileId: string, path: string): Promise<void> {
    // Passes a blob, which has a known length and streams from disk. `fetch` sets the length itself, and undici sends nothing if the length
    // is set twice.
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
