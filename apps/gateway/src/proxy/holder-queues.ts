import { hash } from 'node:crypto';
import { GATEWAY_DEADLINE_MS } from '@safeguard/pages';
import { plainText } from '@safeguard/values';
import { ConnectionQueue } from './connection-queue.js';

/** Two concurrent requests per queue, so that both submissions of a double tap reach the service together. */
const SLOTS = 2;
/** How long a stop request may wait. It is still delivered after its sender was told that the outcome is uncertain. */
const STOP_WAIT_MS = 60_000;

/** The queue in which a form waits. */
export interface HolderQueue {
  readonly key: string;
  readonly waitMs: number;
}

const queueOf = (secret: string, purpose: 'stop' | 'before-stop' | 'other'): HolderQueue => ({
  key: hash('sha256', `${purpose} ${secret}`),
  waitMs: purpose === 'stop' ? STOP_WAIT_MS : GATEWAY_DEADLINE_MS,
});

export const sheetQueue = (token: string, form: URLSearchParams): HolderQueue =>
  queueOf(token, form.get('action') === 'stop' ? 'stop' : 'other');

/**
 * Returns the queue for a card's form. Both steps of an urgent request use a separate queue, so that other forms sent with a stolen card do
 * not delay the card's owner.
 */
export function cardQueue(form: URLSearchParams): HolderQueue | undefined {
  const code = plainText(form.get('code') ?? '').replaceAll(/\D/g, '');
  if (code === '') return undefined;
  const step = form.get('step') ?? 'urgent';
  if (step === 'send-urgent') return queueOf(code, 'stop');
  return queueOf(code, step === 'urgent' ? 'before-stop' : 'other');
}

/** Queues the forms of each card or gate sheet, so that a burst from one holder leaves connections free for everybody else. */
export class HolderQueues {
  private readonly queues = new Map<string, { readonly line: ConnectionQueue; users: number }>();

  /** Rejects without running `work` if the wait is too long. */
  async inTurn<T>({ key, waitMs }: HolderQueue, work: () => Promise<T>): Promise<T> {
    const queue = this.queues.get(key) ?? { line: new ConnectionQueue(SLOTS, waitMs), users: 0 };
    this.queues.set(key, queue);
    queue.users += 1;
    try {
      if (!(await queue.line.enter())) throw new Error('too many forms of one card or sheet are waiting');
      return await work().finally(() => queue.line.leave());
    } finally {
      queue.users -= 1;
      if (queue.users === 0) this.queues.delete(key);
    }
  }
}
