import { HOUR_MS } from '@safeguard/contracts';
import { retryAfterMs } from '@safeguard/platform';
import type { Clock } from '@safeguard/platform';
import type { Dispatcher } from 'undici';
import { request } from 'undici';
import { SendFailure } from './send-failure.js';

/** The total time for connecting and receiving the complete response. A slower request counts as not delivered. */
const DEADLINE_MS = 15_000;
/** The most that is read of a response: enough to see it end, and too little to exhaust memory. */
const MAX_RESPONSE_BYTES = 16_384;
/** The longest `Retry-After` that is honoured. A longer wait would be mistaken for a clock error and cut short. */
const LONGEST_RETRY_AFTER_MS = HOUR_MS;

export interface Post {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly dispatcher: Dispatcher;
  /** Passed by a sender that honours `Retry-After`, which may be a date. */
  readonly clock?: Clock;
}

/** Posts and waits for a complete 2xx response. Redirects are not followed, because they would bypass the address checks. */
export async function boundedPost({ url, headers, body, dispatcher, clock }: Post): Promise<void> {
  let status: number | undefined;
  let wait: number | null = null;
  try {
    const signal = AbortSignal.timeout(DEADLINE_MS);
    const answer = await request(url, { method: 'POST', headers, body, dispatcher, signal });
    status = answer.statusCode;
    if (clock !== undefined) wait = retryAfterMs(answer.headers['retry-after'], clock.now(), LONGEST_RETRY_AFTER_MS);
    let read = 0;
    for await (const chunk of answer.body as AsyncIterable<Buffer>) {
      read += chunk.length;
      if (read > MAX_RESPONSE_BYTES) break;
    }
  } catch (error) {
    if (error instanceof SendFailure) throw error;
    const { code, name, cause } = error as { code?: unknown; name?: string; cause?: { code?: unknown } };
    if (cause instanceof SendFailure) throw cause;
    const reason = typeof code === 'string' ? code : typeof cause?.code === 'string' ? cause.code : (name ?? 'failed');
    throw new SendFailure(status === undefined ? reason : `HTTP ${status} ${reason}`, { of: 'host' });
  }
  if (status >= 200 && status < 300) return;
  throw new SendFailure(`HTTP ${status}`, { of: 'host', isGone: status === 410, ...(wait === null ? {} : { retryAfterMs: wait }) });
}
