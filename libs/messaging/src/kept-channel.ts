import { randomInt } from 'node:crypto';
import { Logger } from '@nestjs/common';
import type { Channel, ChannelModel, ConfirmChannel } from 'amqplib';
import type { BrokerConnection, Kept } from './connection.js';
import { LAST_WORD_MS, within } from './within.js';

export interface ChannelUse {
  readonly name: string;
  /** Declares and subscribes; the channel counts as open when it resolves. */
  prepare(channel: ConfirmChannel): Promise<void>;
  /** The channel is gone: whatever was pending on it has failed. */
  lost(channel: Channel): void;
}

const FIRST_DELAY_MS = 100;
const LONGEST_DELAY_MS = 5_000;

/** A channel that is opened again when it dies alone, or the broker cancels its consumer; amqplib's recovery brings back connections only. */
export class KeptChannel implements Kept {
  private readonly logger = new Logger('KeptChannel');
  private open_: ConfirmChannel | undefined;
  private failures = 0;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly connection: BrokerConnection,
    private readonly use: ChannelUse,
  ) {
    connection.keep(this);
  }

  /** The channel, while it is open and prepared. */
  get current(): ConfirmChannel | undefined {
    return this.open_;
  }

  async open(model: ChannelModel): Promise<void> {
    const channel = await model.createConfirmChannel();
    const state = { isGone: false, isCancelled: false };
    channel.on('error', (error) => {
      this.logger.warn({ channel: this.use.name, err: error }, 'channel closed by the broker');
    });
    channel.on('cancel', () => {
      this.logger.warn({ channel: this.use.name }, 'the broker cancelled the consumer: subscribing again');
      state.isCancelled = true;
      if (this.open_ === channel) channel.close().catch(() => undefined);
    });
    channel.on('close', () => {
      state.isGone = true;
      const wasOpen = this.open_ === channel;
      if (wasOpen) this.open_ = undefined;
      this.use.lost(channel);
      if (wasOpen) this.openLater(model);
    });
    const isGone = (): boolean => state.isGone;
    try {
      await this.use.prepare(channel);
      // Consume-ok and the cancel can come in one read.
      if (state.isCancelled) throw new Error('The consumer was cancelled while it subscribed');
    } catch (error) {
      if (!isGone()) channel.close().catch(() => undefined);
      throw error;
    }
    if (isGone()) throw new Error('The channel closed while it was prepared');
    this.open_ = channel;
    this.failures = 0;
  }

  /** Closed for good, and what was written to it before (acknowledgements) has arrived. */
  async close(): Promise<void> {
    clearTimeout(this.timer);
    const channel = this.open_;
    this.open_ = undefined; // so that nobody opens it again
    await within(
      LAST_WORD_MS,
      channel?.close().catch(() => undefined),
    );
  }

  private openLater(model: ChannelModel): void {
    if (!this.connection.carries(model)) return;
    clearTimeout(this.timer); // one that still runs is for a connection that is gone, and would open nothing
    const delay = Math.min(LONGEST_DELAY_MS, FIRST_DELAY_MS * 2 ** this.failures);
    this.failures += 1;
    this.timer = setTimeout(
      () => {
        if (!this.connection.carries(model)) return;
        this.open(model).catch((error: unknown) => {
          this.logger.warn({ channel: this.use.name, err: error }, 'channel could not be opened again');
          this.openLater(model);
        });
      },
      randomInt(Math.ceil(delay / 2), delay + 1),
    );
  }
}
