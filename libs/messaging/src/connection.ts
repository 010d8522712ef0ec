import type { Duplex } from 'node:stream';
import { Logger } from '@nestjs/common';
import { connect } from 'amqplib';
import type { Channel, ChannelModel, RecoveringChannelModel } from 'amqplib';
import { brokerNodes } from './broker-nodes.js';
import { SHUTDOWN_REPLY_MS, within } from './within.js';

/** A resource that lives on a connection and is reopened with it. */
export interface Reopenable {
  open(model: ChannelModel): Promise<void>;
  close(): Promise<void>;
}

/** Heartbeats detect a peer that disappeared without closing the connection. */
const HEARTBEAT_SECONDS = 15;
/** How long a shutdown waits for declarations in progress. */
const SET_UP_WITHIN_MS = 10_000;

/** amqplib has no public access to the socket. */
export const socketOf = ({ connection }: Channel | ChannelModel): Duplex => (connection as unknown as { stream: Duplex }).stream;

/** Closes a connection. amqplib by itself would wait for ever for the reply of a broker that disappears meanwhile. */
export function closeConnection(model: ChannelModel): Promise<unknown> {
  return new Promise((resolve) => {
    model.once('close', resolve);
    model.close().catch(resolve);
  });
}

/** A connection that reconnects automatically, with jitter, and then reopens every registered channel. */
export class BrokerConnection {
  private readonly logger = new Logger('BrokerConnection');
  private readonly channels: Reopenable[] = [];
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

  register(channel: Reopenable): void {
    this.channels.push(channel);
  }

  /**
   * Resolves when the first connection is open and every registered channel is prepared. Retries while the broker is unreachable. Rejects
   * only if the broker refuses a declaration, which retrying cannot fix.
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
    model.on('error', () => undefined); // `recovering` reports the error. Without a listener here, the process would exit.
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
    const socketState = { isGone: false };
    model.once('close', () => (socketState.isGone = true));
    try {
      for (const channel of this.channels) {
        if (this.closing) return;
        await channel.open(model);
      }
      // Throws if the connection closed during set-up. The last reply and the broker's close can arrive in one read. amqplib starts
      // listening only after this point, and would never reconnect.
      if (socketState.isGone) throw new Error('The connection closed while it was set up');
    } catch (error) {
      this.model = undefined;
      if (error instanceof Error && (error as { code?: unknown }).code === 406) this.refuse?.(error);
      await closeConnection(model);
      throw error;
    }
    this.logger.log({ connection: this.name }, 'broker connected');
  }

  /** Whether this is still the connection on which a channel was opened. */
  isCurrent(model: ChannelModel): boolean {
    return !this.closing && this.model === model;
  }

  /**
   * Waits for a set-up in progress before closing. Declaring a queue while its virtual host is deleted leaves the broker with a partial
   * queue.
   */
  async close(): Promise<void> {
    const { model } = this;
    this.closing = true;
    this.model = undefined;
    await within(SET_UP_WITHIN_MS, this.beingSetUp).catch(() => undefined);
    await Promise.all(this.channels.map((channel) => channel.close()));
    await within(SHUTDOWN_REPLY_MS, this.recovering?.close()).catch(() => undefined);
    // Destroys the socket with an error, because amqplib otherwise keeps a socket that gets no reply.
    if (model !== undefined && socketOf(model).writable) socketOf(model).destroy(new Error('The broker did not answer the close'));
  }
}
