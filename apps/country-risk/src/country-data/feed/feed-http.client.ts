import { setTimeout as sleep } from 'node:timers/promises';
import { DAY_MS } from '@safeguard/contracts';
import { retryAfterMs } from '@safeguard/platform';
import { fetch } from 'undici';
import type { Response } from 'undici';
import { FeedFailure } from './feed-failure.js';

export interface Validators {
  readonly etag: string | null;
  readonly lastModified: string | null;
}
export interface Page extends Validators {
  readonly body: Buffer;
}

export interface HttpLimits {
  /** The timeout of one request, including its body. */
  readonly requestMs: number;
  /** The size limit of one body, after decompression. */
  readonly bytes: number;
}

/** The size limit matches the largest JSON or XML document that the importer reads. */
export const HTTP_LIMITS: HttpLimits = { requestMs: 60_000, bytes: 8 * 1024 * 1024 };

const MAX_REQUESTS_PER_PAGE = 4;
const REDIRECTS = [301, 302, 303, 307, 308];
/** The longest `Retry-After` delay to wait for. A longer delay ends the fetch and postpones the next fetch. */
const LONGEST_WAIT_MS = 10_000;
const LONGEST_RETRY_AFTER_MS = 7 * DAY_MS;

/** Allows redirects only within the origin, because the query may hold a token and the response affects approvals. */
function redirectTarget(from: URL, location: string): URL {
  const target = URL.canParse(location, from.href) ? new URL(location, from) : null;
  if (target?.origin === from.origin) return target;
  throw new FeedFailure('failed', `${from.host} redirects to another origin. If the feed has moved, set COUNTRY_RISK_FEED_URLS.`);
}

function codeOf(error: unknown): string {
  if (typeof error !== 'object' || error === null) return 'network error';
  const { code, cause } = error as { code?: unknown; cause?: unknown };
  return typeof code === 'string' ? code : codeOf(cause);
}

/** Bounded, conditional GET requests to publishers. */
export class FeedHttpClient {
  constructor(
    private readonly now: () => Date,
    private readonly limits: HttpLimits = HTTP_LIMITS,
  ) {}

  /** @returns `cached` itself if the page has not changed, and null if the page does not exist */
  async get(url: URL, cached: Page | undefined, signal: AbortSignal): Promise<Page | null> {
    const page = await this.find(url, cached, signal);
    return typeof page === 'string' ? null : page;
  }

  /** Like `get`, but tells a page that the publisher has removed (410) from an unknown one (404). */
  async find(url: URL, cached: Page | undefined, signal: AbortSignal): Promise<Page | 'gone' | 'unknown'> {
    let target = url;
    for (let requests = 0; requests < MAX_REQUESTS_PER_PAGE; requests += 1) {
      const { status, headers, body } = await this.request(target, cached, signal);
      if (status === 200) return { body, etag: headers.get('etag'), lastModified: headers.get('last-modified') };
      if (status === 304 && cached !== undefined) return cached;
      if (status === 404 || status === 410) return status === 410 ? 'gone' : 'unknown';
      if (REDIRECTS.includes(status)) {
        target = redirectTarget(target, headers.get('location') ?? '');
        continue;
      }
      const wait = retryAfterMs(headers.get('retry-after'), this.now(), LONGEST_RETRY_AFTER_MS);
      if (wait === null || wait > LONGEST_WAIT_MS)
        throw new FeedFailure('failed', `${url.host} answered with HTTP status ${String(status)}.`, wait ?? 0);
      await sleep(wait, undefined, { signal });
    }
    throw new FeedFailure('failed', `${url.host} keeps redirecting or asking to retry.`);
  }

  private async request(
    url: URL,
    cached: Validators | undefined,
    signal: AbortSignal,
  ): Promise<Pick<Response, 'status' | 'headers'> & { readonly body: Buffer }> {
    const headers = {
      'user-agent': 'ReturnSafeguard',
      ...(cached?.etag == null ? {} : { 'if-none-match': cached.etag }),
      ...(cached?.lastModified == null ? {} : { 'if-modified-since': cached.lastModified }),
    };
    const timeout = AbortSignal.timeout(this.limits.requestMs);
    try {
      const options = { headers, redirect: 'manual', signal: AbortSignal.any([signal, timeout]) } as const;
      const response = await fetch(url, options);
      return { status: response.status, headers: response.headers, body: await this.bodyOf(response, url) };
    } catch (error) {
      if (error instanceof FeedFailure || signal.aborted) throw error;
      const reason = timeout.aborted ? `no complete answer within ${String(this.limits.requestMs / 1_000)} seconds` : codeOf(error);
      throw new FeedFailure('failed', `The request to ${url.host} failed: ${reason}.`);
    }
  }

  private async bodyOf(response: Response, url: URL): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    let size = 0;
    for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
      size += chunk.length;
      if (size > this.limits.bytes) throw new FeedFailure('failed', `${url.host} sent more than ${String(this.limits.bytes)} bytes.`);
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  }
}
