import type { Duplex } from 'node:stream';
import { Logger } from '@nestjs/common';
import { connect } from 'amqplib';
import type { Channel, ChannelModel, RecoveringChannelModel } from 'amqplib';
import { brokerNodes } from './broker-nodes.js';
import { LAST_WORD_MS, within } from './within.js';

/** What lives on a connection and is opened again with it. */
export interface Kept {
  open(model: ChannelModel): Promise<void>;
  close(): Promise<void>;
}

/** A heartbeat finds a peer that has gone without closing the connection. */
const HEARTBEAT_SECONDS = 15;
/** How long a stop waits for what is being declared. */
const SET_UP_WITHIN_MS = 10_000;

/** amqplib has no public way to it. */
export const socketOf = ({ connection }: Channel | ChannelModel): Duplex => (connection as unknown as { stream: Duplex }).stream;

/** Closes a connection. By itself amqplib waits for ever for the answer of a broker that goes meanwhile. */
export function ended(model: ChannelModel): Promise<unknown> {
  return new Promise((resolve) => {
    model.once('close', resolve);
    model.close().catch(resolve);
  });
}

/** One connection that comes back by itself, with jitter, and then opens again every channel that was kept on it. */
export class BrokerConnection {
  private readonly logger = new Logger('BrokerConnection');
  private readonly channels: Kept[] = [];
  private recovering: RecoveringChannelModel | undefined;
  private model: ChannelModel | undefined;
  private refuse: ((error: Error) => void) | undefined;
  private isBlocked = false;
  private closing = false;
  private beingSetUp: Promise<void> | undefined;

  constructor(
    private readonly url: string,
    private readonly name: string,
  ) {}

  /** The broker has asked publishers to wait (memory, disk). */
  get blocked(): boolean {
    return this.isBlocked;
  }

  get isClosing(): boolean {
    return this.closing;
  }

  keep(channel: Kept): void {
    this.channels.push(channel);
  }

  /**
   * Resolves when the first connection stands and every kept channel is prepared. Keeps trying while the broker is away;
   * rejects only when the broker refuses what we declare, which no waiting cures.
   */
  async start(): Promise<void> {
    const refused = new Promise<never>((_, reject) => {
      this.refuse = reject;
    });
    const nodes = brokerNodes(this.url);
    // amqplib reads this object at every attempt, so changing it moves the connection to another node.
    const target = { heartbeat: HEARTBEAT_SECONDS, ...nodes[0] };
    let failures = 0;
    this.recovering = await connect(target, {
      noDelay: true, // Without it, every hop can wait 40 ms.
      keepAlive: true,
      timeout: 10_000,
      clientProperties: { connection_name: this.name },
      recovery: {
        initialDelay: 100,
        maxDelay: 5_000,
        factor: 2,
        jitter: 0.5,
        waitForConnect: false,
        setup: (model: ChannelModel) => (this.beingSetUp = this.setUp(model)),
      },
    });
    const { recovering } = this;
    recovering.on('error', (error) => {
      this.logger.warn({ connection: this.name, err: error }, 'broker connection failed');
    });
    recovering.on('disconnect', () => {
      this.model = undefined;
      this.isBlocked = false;
      this.logger.warn({ connection: this.name }, 'broker connection lost');
    });
    recovering.on('connect-failed', (error) => {
      this.model = undefined;
      failures += 1;
      Object.assign(target, nodes[failures % nodes.length]);
      if (!this.closing) this.logger.warn({ connection: this.name, err: error }, 'broker not reachable yet');
    });
    await Promise.race([recovering.waitForConnect(), refused]);
    this.refuse = undefined;
  }

  private async setUp(model: ChannelModel): Promise<void> {
    model.on('error', () => undefined); // reported by `recovering`; without a listener here the process would end
    model.on('blocked', (reason) => {
      this.isBlocked = true;
      this.logger.warn({ connection: this.name, reason }, 'the broker asks publishers to wait');
    });
    model.on('unblocked', () => {
      this.isBlocked = false;
      this.logger.log({ connection: this.name }, 'the broker takes messages again');
    });
    this.isBlocked = false;
    this.model = model;
    const line = { isGone: false };
    model.once('close', () => (line.isGone = true));
    try {
      for (const channel of this.channels) {
        if (this.closing) return;
        await channel.open(model);
      }
      // The last answer and the broker's close can come in one read. amqplib listens only from here on, and would never connect again.
      if (line.isGone) throw new Error('The connection closed while it was set up');
    } catch (error) {
      this.model = undefined;
      if (error instanceof Error && (error as { code?: unknown }).code === 406) this.refuse?.(error);
      await ended(model);
      throw error;
    }
    this.logger.log({ connection: this.name }, 'broker connected');
  }

  /** Is this still the connection a channel was opened on? */
  carries(model: ChannelModel): boolean {
    return !this.closing && this.model === model;
  }

  /** Ends also what is just being opened: a queue declared while its virtual host goes leaves the broker with half of it. */
  async close(): Promise<void> {
    const { model } = this;
    this.closing = true;
    this.model = undefined;
    await within(SET_UP_WITHIN_MS, this.beingSetUp).catch(() => undefined);
    await Promise.all(this.channels.map((channel) => channel.close()));
    await within(LAST_WORD_MS, this.recovering?.close()).catch(() => undefined);
    // Only an error makes amqplib give up a line on which nobody answers.
    if (model !== undefined && socketOf(model).writable) socketOf(model).destroy(new Error('The broker did not answer the close'));
  }
}
