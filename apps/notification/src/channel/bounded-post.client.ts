import { HOUR_MS } from '@safeguard/contracts';
import { retryAfterMs } from '@safeguard/platform';
import type { Clock } from '@safeguard/platform';
import type { Dispatcher } from 'undici';
import { request } from 'undici';
import { SendFailure } from './send-failure.js';

/** Connecting, answering and finishing, all together: whoever takes longer has not taken it. */
const DEADLINE_MS = 15_000;
/** What we read of an answer: enough to see that it ended, too little to fill anything. */
const MOST_ANSWER_BYTES = 16_384;
/** No receiver is left alone for longer: a longer wait is taken for a wrong clock and cut short. */
const LONGEST_RETRY_AFTER_MS = HOUR_MS;

export interface Post {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly dispatcher: Dispatcher;
  /** Given by a sender that honours `Retry-After`, which may be a date. */
  readonly clock?: Clock;
}

/** Posts and waits for a complete answer with 2xx. Redirects are not followed: they would lead past every check of the address. */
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
      if (read > MOST_ANSWER_BYTES) break;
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
