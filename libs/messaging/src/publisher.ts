import type { Channel, ConfirmChannel, Message, Options } from 'amqplib';
import { socketOf } from './connection.js';
import type { BrokerConnection } from './connection.js';
import { declareOn } from './declare-topology.js';
import { RecoveringChannel } from './recovering-channel.js';
import { DIRECT_EXCHANGE } from './topology.js';
import type { Topology } from './topology.js';

export interface Outgoing {
  /** If empty, the routing key names one of this service's own queues. */
  readonly exchange: string;
  readonly routingKey: string;
  readonly content: Buffer;
  readonly messageId: string;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly type: string;
  /** If true, an unroutable message is returned and counts as not sent. Only live hints may be lost. */
  readonly mandatory: boolean;
}

/**
 * The result of publishing. Only `confirmed` counts as sent. `unsent` was not tried, because there is no connection or the broker blocks
 * publishers. `lost` got no confirm in time and may have arrived. Resending is safe, because the inbox removes duplicates.
 */
export type Outcome = 'confirmed' | 'returned' | 'nacked' | 'lost' | 'unsent';

interface InFlight {
  returned: boolean;
}

/** Publishes corked batches with confirms, on its own connection and channel. It buffers nothing, because the outbox is the only buffer. */
export class Publisher {
  private readonly channel: RecoveringChannel;
  private readonly inFlight = new Map<string, Set<InFlight>>();
  private declaring = false;

  constructor(
    private readonly connection: BrokerConnection,
    private readonly topology: Topology,
    private readonly confirmWithinMs: number,
  ) {
    this.channel = new RecoveringChannel(connection, {
      name: 'publish',
      prepare: async (channel) => {
        channel.on('return', (message) => {
          this.returned(message);
        });
        await declareOn(channel, topology);
      },
      lost: () => undefined, // amqplib fails every pending confirm itself.
    });
  }

  get isOpen(): boolean {
    return this.channel.current !== undefined;
  }

  /** Whether it is connected and the broker accepts messages. */
  get ready(): boolean {
    return this.isOpen && !this.connection.blocked;
  }

  /** Sends all messages and waits, at most until the deadline, for each to be confirmed, returned or refused. */
  async publish(batch: readonly Outgoing[]): Promise<Outcome[]> {
    const channel = this.channel.current;
    if (channel === undefined || this.connection.blocked) return batch.map(() => 'unsent');
    const uncork = corked(channel);
    const outcomes = await this.sendAll(channel, batch, uncork);
    if (outcomes.includes('returned')) this.declareAgain(channel);
    return outcomes;
  }

  /**
   * Publishes an empty message that reaches no queue, and throws unless the broker confirms it. A broker announces a memory or disk alarm
   * only to connections that publish, so an idle service would otherwise miss the alarm.
   */
  async probe(service: string): Promise<void> {
    const empty = { content: Buffer.alloc(0), messageId: 'probe', headers: {}, type: '', mandatory: false };
    const [outcome] = await this.publish([{ exchange: '', routingKey: `${service}.probe`, ...empty }]);
    if (outcome !== 'confirmed') throw new Error('the broker takes no messages');
  }

  /** Redeclares the topology before the next attempt, because a queue was deleted. Messages in flight are unaffected. */
  private declareAgain(channel: ConfirmChannel): void {
    if (this.declaring) return;
    this.declaring = true;
    declareOn(channel, this.topology)
      .catch(() => undefined) // A refusal closes the channel, which is then reopened.
      .finally(() => {
        this.declaring = false;
      });
  }

  private sendAll(channel: ConfirmChannel, batch: readonly Outgoing[], sent: () => void): Promise<Outcome[]> {
    return new Promise((resolve) => {
      const outcomes = batch.map((): Outcome => 'lost');
      let pending = batch.length;
      const finish = (): void => {
        clearTimeout(deadline);
        resolve(outcomes);
      };
      const deadline = setTimeout(finish, this.confirmWithinMs);
      if (batch.length === 0) finish();
      batch.forEach((message, index) => {
        this.send(channel, message, (outcome) => {
          outcomes[index] = outcome;
          pending -= 1;
          if (pending === 0) finish();
        });
      });
      sent();
    });
  }

  private send(channel: ConfirmChannel, message: Outgoing, done: (outcome: Outcome) => void): void {
    const exchange = message.exchange || DIRECT_EXCHANGE;
    const key = keyOf(exchange, message.routingKey, message.messageId);
    const entry: InFlight = { returned: false };
    const entries = this.inFlight.get(key) ?? new Set();
    this.inFlight.set(key, entries.add(entry));
    const settle = (outcome: Outcome): void => {
      entries.delete(entry);
      if (entries.size === 0) this.inFlight.delete(key);
      done(outcome);
    };
    try {
      channel.publish(exchange, message.routingKey, message.content, propertiesOf(message), (error: unknown) => {
        if (error === null || error === undefined) settle(entry.returned ? 'returned' : 'confirmed');
        else settle(error instanceof Error && error.message === 'message nacked' ? 'nacked' : 'lost');
      });
    } catch {
      settle('lost'); // The channel is closing, or the message cannot be encoded.
    }
  }

  /**
   * The broker returns an unroutable message before it confirms it. The returned copy has no sequence number, so all identical messages are
   * marked.
   */
  private returned(message: Message): void {
    const { exchange, routingKey } = message.fields;
    const entries = this.inFlight.get(keyOf(exchange, routingKey, String(message.properties.messageId)));
    for (const entry of entries ?? []) entry.returned = true;
  }
}

const keyOf = (exchange: string, routingKey: string, messageId: string): string => `${exchange}|${routingKey}|${messageId}`;

function propertiesOf(message: Outgoing): Options.Publish {
  return {
    persistent: true,
    mandatory: message.mandatory,
    contentType: 'application/json',
    messageId: message.messageId,
    type: message.type,
    headers: message.headers,
  };
}

/**
 * Corks the socket while a batch is written, because without Nagle's algorithm every frame is a separate write. Uncorking takes two
 * `setImmediate` calls, because amqplib writes its frames in the first.
 */
function corked(channel: Channel): () => void {
  const stream = socketOf(channel);
  stream.cork();
  return () => {
    setImmediate(() => {
      setImmediate(() => {
        stream.uncork();
      });
    });
  };
}
