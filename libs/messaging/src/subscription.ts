import type { Channel, ConfirmChannel } from 'amqplib';
import type { BrokerConnection } from './connection.js';
import { declareOn } from './declare-topology.js';
import { KeptChannel } from './kept-channel.js';
import type { Topology } from './topology.js';
import { LAST_WORD_MS, within } from './within.js';

/** Takes from one queue, on whatever channel is open for it. */
interface Consumer {
  /** Answers the consumer tag. */
  consume(channel: ConfirmChannel): Promise<string>;
  lost?(channel: Channel): void;
  drain(graceMs: number): Promise<void>;
}

/** Keeps a consumer on its queue, through lost channels and connections, until it is ended. */
export class Subscription {
  private readonly channel: KeptChannel;
  private consumerTag: string | undefined;
  private isEnding = false;

  constructor(
    connection: BrokerConnection,
    topology: Topology,
    queue: string,
    private readonly consumer: Consumer,
  ) {
    this.channel = new KeptChannel(connection, {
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

  /** Takes nothing new, also on a connection that comes back meanwhile, and finishes what is in hand within the grace. */
  async end(graceMs: number): Promise<void> {
    this.isEnding = true;
    if (this.consumerTag !== undefined) await within(LAST_WORD_MS, this.channel.current?.cancel(this.consumerTag)).catch(() => undefined);
    await this.consumer.drain(graceMs);
  }
}
