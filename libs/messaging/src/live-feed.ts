import { Logger } from '@nestjs/common';
import type { MessageClass } from '@safeguard/contracts';
import type { ConfirmChannel, ConsumeMessage } from 'amqplib';
import { mayDeclare } from './broker-nodes.js';
import { BrokerConnection } from './connection.js';
import { readEnvelope } from './envelope.js';
import { RecoveringChannel } from './recovering-channel.js';
import { readMessage } from './read-message.js';
import { exchangeOf } from './topology.js';

export interface LiveFeedOptions {
  /** Names the connection at the broker. */
  readonly service: string;
  readonly url: string;
  /** Which events are watched. */
  readonly messages: readonly MessageClass[];
}

export interface LiveMessage {
  readonly id: string;
  readonly type: string;
  readonly time: string;
  readonly data: object;
}

export interface LiveListener {
  message(message: LiveMessage): void;
  /** Called when the feed starts or resumes. Earlier events were missed. */
  live(): void;
}

/** The queue is bounded on purpose, because a late live event is worthless. */
const QUEUE = { 'x-max-length': 10_000, 'x-overflow': 'drop-head', 'x-message-ttl': 30_000 };

/**
 * Delivers events to current listeners as they happen. They are only hints, because the publisher stores the underlying data. So the queue
 * is exclusive to this connection, in memory and unacknowledged.
 */
export class LiveFeed {
  private readonly logger = new Logger('LiveFeed');
  private readonly connection: BrokerConnection;
  private readonly channel: RecoveringChannel;
  private readonly listeners = new Set<LiveListener>();
  private readonly classes: ReadonlyMap<string, MessageClass>;

  constructor(private readonly options: LiveFeedOptions) {
    this.classes = new Map(options.messages.map((message) => [message.type, message]));
    this.connection = new BrokerConnection(options.url, `${options.service} watches`);
    this.channel = new RecoveringChannel(this.connection, {
      name: `${options.service} live`,
      prepare: (channel) => this.subscribeAtBroker(channel),
      lost: () => {
        this.logger.warn('the live feed is interrupted');
      },
    });
  }

  /** Resolves when the feed first starts, and retries until then. */
  start(): Promise<void> {
    return this.connection.start();
  }

  get isLive(): boolean {
    return this.channel.current !== undefined;
  }

  /** Returns a function that ends the subscription. */
  listen(listener: LiveListener): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  async close(): Promise<void> {
    this.listeners.clear();
    await this.connection.close();
  }

  private async subscribeAtBroker(channel: ConfirmChannel): Promise<void> {
    const { queue } = await channel.assertQueue('', { exclusive: true, autoDelete: true, durable: false, arguments: QUEUE });
    for (const message of this.options.messages) {
      if (mayDeclare(this.options.url)) await channel.assertExchange(exchangeOf(message), 'topic', { durable: true });
      await channel.bindQueue(queue, exchangeOf(message), message.type);
    }
    await channel.consume(
      queue,
      (message) => {
        if (message !== null) this.deliver(message);
      },
      { noAck: true },
    );
    for (const listener of this.listeners) listener.live();
  }

  private deliver(delivered: ConsumeMessage): void {
    const envelope = readEnvelope(delivered);
    if (typeof envelope === 'string') return;
    const messageClass = this.classes.get(envelope.type);
    if (messageClass === undefined || messageClass.version !== envelope.version) return;
    const read = readMessage(messageClass as new () => object, delivered.content);
    if (!('data' in read)) return;
    const message = { id: envelope.id, type: envelope.type, time: envelope.time, data: read.data };
    for (const listener of this.listeners) listener.message(message);
  }
}
