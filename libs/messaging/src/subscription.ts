import type { Channel, ConfirmChannel } from 'amqplib';
import type { BrokerConnection } from './connection.js';
import { declareOn } from './declare-topology.js';
import { RecoveringChannel } from './recovering-channel.js';
import type { Topology } from './topology.js';
import { SHUTDOWN_REPLY_MS, within } from './within.js';

/** Consumes one queue on whichever channel is open for it. */
interface Consumer {
  /** Returns the consumer tag. */
  consume(channel: ConfirmChannel): Promise<string>;
  lost?(channel: Channel): void;
  drain(graceMs: number): Promise<void>;
}

/** Keeps a consumer subscribed to its queue across lost channels and connections, until it is ended. */
export class Subscription {
  private readonly channel: RecoveringChannel;
  private consumerTag: string | undefined;
  private isEnding = false;

  constructor(
    connection: BrokerConnection,
    topology: Topology,
    queue: string,
    private readonly consumer: Consumer,
  ) {
    this.channel = new RecoveringChannel(connection, {
      name: queue,
      prepare: async (channel) => {
        await declareOn(channel, topology);
        this.consumerTag = this.isEnding ? undefined : await consumer.consume(channel);
      },
      lost: (channel) => consumer.lost?.(channel),
    });
  }

  get isOpen(): boolean {
    return this.channel.current !== undefined;
  }

  /** Stops taking messages, even on a connection that recovers meanwhile, and finishes work in progress within the grace period. */
  async end(graceMs: number): Promise<void> {
    this.isEnding = true;
    if (this.consumerTag !== undefined)
      await within(SHUTDOWN_REPLY_MS, this.channel.current?.cancel(this.consumerTag)).catch(() => undefined);
    await this.consumer.drain(graceMs);
  }
}
