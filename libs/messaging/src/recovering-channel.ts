import { randomInt } from 'node:crypto';
import { Logger } from '@nestjs/common';
import type { Channel, ChannelModel, ConfirmChannel } from 'amqplib';
import type { BrokerConnection, Reopenable } from './connection.js';
import { SHUTDOWN_REPLY_MS, within } from './within.js';

export interface ChannelUse {
  readonly name: string;
  /** Declares and subscribes. The channel counts as open when this resolves. */
  prepare(channel: ConfirmChannel): Promise<void>;
  /** Called when the channel has closed. Everything pending on it has failed. */
  lost(channel: Channel): void;
}

const FIRST_DELAY_MS = 100;
const LONGEST_DELAY_MS = 5_000;

/**
 * A channel that reopens when it fails on a live connection, or when the broker cancels its consumer. amqplib's own recovery restores only
 * connections.
 */
export class RecoveringChannel implements Reopenable {
  private readonly logger = new Logger('KeptChannel');
  private open_: ConfirmChannel | undefined;
  private failures = 0;
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly connection: BrokerConnection,
    private readonly use: ChannelUse,
  ) {
    connection.register(this);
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
      // Checks for a cancellation, because it can arrive in the same read as the consume-ok.
      if (state.isCancelled) throw new Error('The consumer was cancelled while it subscribed');
    } catch (error) {
      if (!isGone()) channel.close().catch(() => undefined);
      throw error;
    }
    if (isGone()) throw new Error('The channel closed while it was prepared');
    this.open_ = channel;
    this.failures = 0;
  }

  /** Closes the channel for good, after earlier writes such as acknowledgements have arrived. */
  async close(): Promise<void> {
    clearTimeout(this.timer);
    const channel = this.open_;
    this.open_ = undefined; // This prevents the channel from being reopened.
    await within(
      SHUTDOWN_REPLY_MS,
      channel?.close().catch(() => undefined),
    );
  }

  private openLater(model: ChannelModel): void {
    if (!this.connection.isCurrent(model)) return;
    clearTimeout(this.timer); // A timer that is still pending belongs to a lost connection and would open nothing.
    const delay = Math.min(LONGEST_DELAY_MS, FIRST_DELAY_MS * 2 ** this.failures);
    this.failures += 1;
    this.timer = setTimeout(
      () => {
        if (!this.connection.isCurrent(model)) return;
        this.open(model).catch((error: unknown) => {
          this.logger.warn({ channel: this.use.name, err: error }, 'channel could not be opened again');
          this.openLater(model);
        });
      },
      randomInt(Math.ceil(delay / 2), delay + 1),
    );
  }
}
