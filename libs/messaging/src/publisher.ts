import type { Channel, ConfirmChannel, Message, Options } from 'amqplib';
import { socketOf } from './connection.js';
import type { BrokerConnection } from './connection.js';
import { declareOn } from './declare-topology.js';
import { KeptChannel } from './kept-channel.js';
import type { Topology } from './topology.js';

export interface Outgoing {
  readonly exchange: string;
  readonly routingKey: string;
  readonly content: Buffer;
  readonly messageId: string;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly type: string;
  /** A message nobody is bound for comes back and counts as not sent. Only live hints may get lost. */
  readonly mandatory: boolean;
}

/**
 * What became of a message. Only `confirmed` is sent. `unsent`: not even tried (no connection, or the broker blocks).
 * `lost`: no word from the broker in time, so it may or may not have it; sending again is right, duplicates are the inbox's.
 */
export type Outcome = 'confirmed' | 'returned' | 'nacked' | 'lost' | 'unsent';

interface InFlight {
  returned: boolean;
}

/** Publishes with confirms, in corked batches, on a connection and a channel of its own. Keeps nothing: the outbox is the only buffer. */
export class Publisher {
  private readonly channel: KeptChannel;
  private readonly inFlight = new Map<string, Set<InFlight>>();
  private declaring = false;

  constructor(
    private readonly connection: BrokerConnection,
    private readonly topology: Topology,
    private readonly confirmWithinMs: number,
  ) {
    this.channel = new KeptChannel(connection, {
      name: 'publish',
      prepare: async (channel) => {
        channel.on('return', (message) => {
          this.returned(message);
        });
        await declareOn(channel, topology);
      },
      lost: () => undefined, // amqplib fails every pending confirm itself
    });
  }

  get isOpen(): boolean {
    return this.channel.current !== undefined;
  }

  /** Connected, and the broker takes messages. */
  get ready(): boolean {
    return this.isOpen && !this.connection.blocked;
  }

  /** Sends all and waits until each is confirmed, returned, refused or given up; never longer than the deadline. */
  async publish(batch: readonly Outgoing[]): Promise<Outcome[]> {
    const channel = this.channel.current;
    if (channel === undefined || this.connection.blocked) return batch.map(() => 'unsent');
    const uncork = corked(channel);
    const outcomes = await this.sendAll(channel, batch, uncork);
    if (outcomes.includes('returned')) this.declareAgain(channel);
    return outcomes;
  }

  /** A queue is missing, somebody deleted it: there again before the next try. What is in flight is not disturbed. */
  private declareAgain(channel: ConfirmChannel): void {
    if (this.declaring) return;
    this.declaring = true;
    declareOn(channel, this.topology)
      .catch(() => undefined) // refused: the channel is closed with it, and opened again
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
    const key = keyOf(message.exchange, message.routingKey, message.messageId);
    const entry: InFlight = { returned: false };
    const entries = this.inFlight.get(key) ?? new Set();
    this.inFlight.set(key, entries.add(entry));
    const settle = (outcome: Outcome): void => {
      entries.delete(entry);
      if (entries.size === 0) this.inFlight.delete(key);
      done(outcome);
    };
    try {
      channel.publish(message.exchange, message.routingKey, message.content, propertiesOf(message), (error: unknown) => {
        if (error === null || error === undefined) settle(entry.returned ? 'returned' : 'confirmed');
        else settle(error instanceof Error && error.message === 'message nacked' ? 'nacked' : 'lost');
      });
    } catch {
      settle('lost'); // the channel is closing, or the message cannot be encoded
    }
  }

  /** The broker returns an unroutable message before it confirms it; the copy carries no number, so all alike are marked. */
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
 * Without Nagle every frame is a write of its own: hold the socket while a batch is written. amqplib moves frames to the
 * socket in the next `setImmediate`, hence two of them.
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
