import type { Dispatcher } from 'undici';
import { request } from 'undici';
import { SendFailure } from './send-failure.js';

/** Connecting, answering and finishing, all together: whoever takes longer has not taken it. */
const DEADLINE_MS = 15_000;
/** What we read of an answer: enough to see that it ended, too little to fill anything. */
const MOST_ANSWER_BYTES = 16_384;

export interface Post {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly dispatcher: Dispatcher;
}

/** Posts and waits for a complete answer with 2xx. Redirects are not followed: they would lead past every check of the address. */
export async function boundedPost({ url, headers, body, dispatcher }: Post): Promise<void> {
  let status: number | undefined;
  try {
    const signal = AbortSignal.timeout(DEADLINE_MS);
    const answer = await request(url, { method: 'POST', headers, body, dispatcher, signal });
    status = answer.statusCode;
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
  throw new SendFailure(`HTTP ${status}`, { of: 'host', isGone: status === 410 });
}
