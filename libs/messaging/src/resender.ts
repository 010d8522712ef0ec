import { Logger } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import type { Clock, Repetition, Schedule } from '@safeguard/platform';
import type { ChannelModel } from 'amqplib';
import type { DataSource } from 'typeorm';
import type { BrokerConnection, Reopenable } from './connection.js';
import type { Messaging } from './messaging.options.js';
import type { OutboxRelay } from './outbox.relay.js';
import { hasMarker, setMarker } from './resend-marker.js';
import { moveBackToOutbox, prolongInbox } from './sent-message.queries.js';
import { SHUTDOWN_REPLY_MS, within } from './within.js';

/** Resends the stored messages whenever the broker lacks this service's marker. Consumers ignore those that they have handled. */
export class Resender implements Reopenable {
  private readonly logger = new Logger('Resender');
  private model: ChannelModel | undefined;
  private checked: ChannelModel | undefined;
  private checking: Promise<void> | undefined;
  private checks: Repetition | undefined;

  constructor(
    private readonly connection: BrokerConnection,
    private readonly dataSource: DataSource,
    private readonly relay: OutboxRelay,
    private readonly messaging: Messaging,
    private readonly clock: Clock,
    private readonly schedule: Schedule,
  ) {
    connection.register(this);
  }

  /** Whether the broker is connected and its marker shows no loss. Until then, stored messages must not expire. */
  get isUpToDate(): boolean {
    return this.checked !== undefined && this.connection.isCurrent(this.checked);
  }

  /** Checks in the background, because the connection must also open while the database is down. */
  open(model: ChannelModel): Promise<void> {
    this.model = model;
    this.checking = undefined;
    this.checks ??= this.schedule.repeat(this.messaging.tuning.checkMarkerEveryMs, () => {
      this.checkSoon();
      return Promise.resolve(0);
    });
    this.checkSoon();
    return Promise.resolve();
  }

  async close(): Promise<void> {
    await this.checks?.stop();
    await within(SHUTDOWN_REPLY_MS, this.checking);
  }

  private checkSoon(): void {
    const { model } = this;
    if (model === undefined || !this.connection.isCurrent(model) || this.connection.blocked) return;
    this.checking ??= this.check(model)
      .catch((error: unknown) => {
        if (this.connection.isCurrent(model)) this.logger.warn({ err: error }, 'could not check whether the broker has lost messages');
      })
      .finally(() => {
        if (this.model === model) this.checking = undefined;
      });
  }

  private async check(model: ChannelModel): Promise<void> {
    const { service, tuning } = this.messaging;
    if (!(await hasMarker(model, service))) {
      this.checked = undefined;
      await prolongInbox(this.dataSource, new Date(this.clock.now().getTime() - tuning.sentDays * DAY_MS));
      await this.relay.sweepNow(); // Moves the rows that were confirmed last.
      const count = await moveBackToOutbox(this.dataSource);
      if (count > 0) this.logger.warn({ count }, 'the broker may have lost messages: sending the recent ones again');
      if (!this.connection.isCurrent(model)) return;
      await setMarker(model, service);
    }
    this.checked = model;
  }
}
