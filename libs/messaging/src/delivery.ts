import { BaseRpcContext } from '@nestjs/microservices';
import type { Channel, ConsumeMessage } from 'amqplib';

/** A message as a handler gets it. */
export interface Received<T> {
  readonly id: string;
  readonly type: string;
  readonly subject: string;
  readonly time: string;
  /** The attempt number, starting at 1. */
  readonly attempt: number;
  readonly data: T;
}

/** `@Ctx()` of a handler: where its messages came from. */
export class DeliveryContext extends BaseRpcContext<[queue: string, type: string, ids: readonly string[]]> {
  getQueue(): string {
    return this.args[0];
  }

  getType(): string {
    return this.args[1];
  }

  getIds(): readonly string[] {
    return this.args[2];
  }
}

interface Unsettled {
  readonly message: ConsumeMessage;
  state: 'open' | 'done';
}

const LAGGARD_MS = 100;

/**
 * Acknowledges messages only on the channel that delivered them, because tags on a new channel mean other messages. Messages finished in
 * delivery order share one `ack(last, multiple)`. Messages that finish before an earlier, slow message are acknowledged singly a little
 * later, so that the slow message never blocks the prefetch window.
 */
export class Session {
  private order: Unsettled[] = [];
  private readonly open = new Map<ConsumeMessage, Unsettled>();
  private laggards: NodeJS.Timeout | undefined;
  private alive = true;

  constructor(readonly channel: Channel) {}

  get isAlive(): boolean {
    return this.alive;
  }

  isOf(channel: Channel): boolean {
    return this.channel === channel;
  }

  /** Ends the session of a closed channel. The broker redelivers all unacknowledged messages. */
  end(): void {
    this.alive = false;
    clearTimeout(this.laggards);
    this.order = [];
    this.open.clear();
  }

  delivered(message: ConsumeMessage): void {
    const unsettled: Unsettled = { message, state: 'open' };
    this.order.push(unsettled);
    this.open.set(message, unsettled);
  }

  /** Marks messages whose handling is finished and committed. */
  done(messages: readonly ConsumeMessage[]): void {
    if (!this.alive) return;
    for (const message of messages) {
      const unsettled = this.open.get(message);
      if (unsettled !== undefined) unsettled.state = 'done';
      this.open.delete(message);
    }
    this.acknowledgeFront();
    if (this.laggards === undefined && this.order.some(({ state }) => state === 'done')) {
      this.laggards = setTimeout(() => {
        this.laggards = undefined;
        this.acknowledgeLaggards();
      }, LAGGARD_MS);
    }
  }

  private acknowledgeFront(): void {
    const end = this.order.findIndex(({ state }) => state === 'open');
    const front = this.order.splice(0, end === -1 ? this.order.length : end);
    const last = front.at(-1);
    if (last !== undefined) this.ack(last.message, true);
  }

  private acknowledgeLaggards(): void {
    for (const { message, state } of this.order) if (state === 'done') this.ack(message, false);
    // Removes acknowledged messages from the list at once. A whole queue may be processed while one slow message is open, and acknowledging
    // a tag twice closes the channel.
    this.order = this.order.filter(({ state }) => state === 'open');
  }

  private ack(message: ConsumeMessage, multiple: boolean): void {
    if (!this.alive) return;
    try {
      this.channel.ack(message, multiple);
    } catch {
      this.alive = false; // The channel is closing, so the broker will redeliver.
    }
  }
}
