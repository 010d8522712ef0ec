import { createHash } from 'node:crypto';
import { Logger } from '@nestjs/common';
import type { Channel, ConfirmChannel, ConsumeMessage } from 'amqplib';
import { isUuid, printable } from '@safeguard/contracts';
import { databaseErrorOf, isRecord, newId } from '@safeguard/platform';
import type { Clock } from '@safeguard/platform';
import type { DataSource } from 'typeorm';
import type { DeadLetterAlerts } from './dead-letter-alerts.service.js';
import { splitByCase } from './dead-letter-parts.js';
import type { DeadLetterRow } from './dead-letter.queries.js';
import { insertDeadLetters } from './dead-letter.queries.js';
import { Session } from './delivery.js';
import { claimedId, claimedType, failuresOf } from './envelope.js';
import { DEATH_REASONS, isInfrastructureFailure } from './failure.js';
import type { DeathReason } from './failure.js';
import type { Messaging } from './messaging.options.js';
import { pause } from './pause.js';
import { DEATH } from './settlement.js';
import { deadQueue, eventClass } from './topology.js';
import { within } from './within.js';

const BATCH_SIZE = 128;
const FIRST_PAUSE_MS = 500;
const LONGEST_PAUSE_MS = 10_000;

/**
 * Moves dead letters from their queue into the table that operators see. It acknowledges them after the commit and then raises alerts. A
 * batch that cannot be stored is retried, because there is no further queue.
 */
export class DeadLetterCollector {
  private readonly logger = new Logger('DeadLetterCollector');
  private readonly stop = new AbortController();
  private session: Session | undefined;
  private waiting: ConsumeMessage[] = [];
  private working: Promise<void> | undefined;

  constructor(
    private readonly messaging: Messaging,
    private readonly dataSource: DataSource,
    private readonly alerts: DeadLetterAlerts,
    private readonly clock: Clock,
  ) {}

  async consume(channel: ConfirmChannel): Promise<string> {
    const session = new Session(channel);
    this.session = session;
    await channel.prefetch(BATCH_SIZE);
    const { consumerTag } = await channel.consume(deadQueue(this.messaging.service), (message) => {
      if (message === null) return;
      session.delivered(message);
      this.waiting.push(message);
      this.pump();
    });
    return consumerTag;
  }

  lost(channel: Channel): void {
    if (this.session?.isOf(channel) !== true) return;
    this.session.end();
    this.session = undefined;
    this.waiting = [];
  }

  async drain(graceMs: number): Promise<void> {
    await within(graceMs, this.working);
    this.stop.abort();
  }

  private pump(): void {
    if (this.working !== undefined || this.waiting.length === 0 || this.stop.signal.aborted) return;
    const { session } = this;
    const batch = this.waiting.splice(0, BATCH_SIZE);
    this.working = (session === undefined ? Promise.resolve() : this.store(session, batch)).finally(() => {
      this.working = undefined;
      this.pump();
    });
  }

  private async store(session: Session, batch: readonly ConsumeMessage[]): Promise<void> {
    const rows = batch.flatMap((message) => splitByCase(this.rowOf(message)));
    for (let wait = FIRST_PAUSE_MS; session.isAlive && !this.stop.signal.aborted; wait = Math.min(LONGEST_PAUSE_MS, wait * 2)) {
      try {
        for (let from = 0; from < rows.length; from += BATCH_SIZE) await this.insert(rows.slice(from, from + BATCH_SIZE));
        session.done(batch);
        await this.alerts.raise();
        return;
      } catch (error) {
        this.logger.error({ queue: deadQueue(this.messaging.service), err: error }, 'dead letters could not be stored yet');
        await pause(wait, this.stop.signal);
      }
    }
  }

  /** If the database rejects a row's content, the row is stored without its headers, so that no dead letter blocks the others. */
  private async insert(rows: readonly DeadLetterRow[]): Promise<void> {
    try {
      await insertDeadLetters(this.dataSource, rows);
    } catch (error) {
      if (isInfrastructureFailure(error) || !/^22/.test(databaseErrorOf(error)?.code ?? '')) throw error;
      const [first, ...others] = rows;
      if (first === undefined) throw error;
      if (others.length === 0) await insertDeadLetters(this.dataSource, [{ ...first, headers: '{}' }]);
      else for (const row of rows) await this.insert([row]);
    }
  }

  private rowOf(message: ConsumeMessage): DeadLetterRow {
    const headers = (message.properties.headers ?? {}) as Record<string, unknown>;
    const now = this.clock.now();
    const type = claimedType(message);
    const text = (name: string): string | undefined => (typeof headers[name] === 'string' ? headers[name] : undefined);
    const diedAt = new Date(text(DEATH.at) ?? '');
    const reason = text(DEATH.reason);
    const ofBroker = lastDeathOf(headers);
    return {
      deadLetterId: newId(),
      deathKey: keyOf(message, text(DEATH.id)),
      queue: printable(text(DEATH.queue) ?? ofBroker.queue ?? 'unknown').slice(0, 200),
      messageId: claimedId(headers) ?? null,
      type: type !== undefined && eventClass(type) !== undefined ? type : 'unknown',
      reason: isDeathReason(reason) ? reason : ofBroker.reason,
      error: printable(text(DEATH.error) ?? 'set aside by the broker: its consumer went away on it too often').slice(0, 1_000),
      attempts: countOf(headers[DEATH.attempts]) ?? countOf(failuresOf(headers)) ?? 0,
      headers: storable(headers),
      body: message.content,
      diedAt: diedAt.getTime() > 0 ? diedAt : now, // JavaScript can represent earlier times than PostgreSQL can store.
      collectedAt: now,
    };
  }
}

function isDeathReason(reason: string | undefined): reason is DeathReason {
  return (DEATH_REASONS as readonly (string | undefined)[]).includes(reason);
}

/**
 * Reads the latest `x-death` entry, which the broker lists first. The earliest entry would mislead, because the end of a retry delay also
 * counts as a death.
 */
function lastDeathOf(headers: Record<string, unknown>): { readonly reason: DeathReason; readonly queue: string | undefined } {
  const last: unknown = Array.isArray(headers['x-death']) ? headers['x-death'][0] : undefined;
  const { reason, queue } = isRecord(last) ? last : {};
  return { reason: reason === 'delivery_limit' ? 'delivery-limit' : 'broker', queue: typeof queue === 'string' ? queue : undefined };
}

const MAX_ATTEMPTS = 1_000_000;

const countOf = (value: unknown): number | undefined =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MAX_ATTEMPTS ? value : undefined;

/**
 * Returns the key that identifies a death. Our own dead letters carry a death id. For messages that the broker dead-lettered, it is a
 * digest of the message and its death count and time.
 */
function keyOf(message: ConsumeMessage, deathId: string | undefined): string {
  if (isUuid(deathId)) return deathId;
  const deaths = JSON.stringify(message.properties.headers?.['x-death'] ?? null);
  return createHash('sha256').update(String(message.properties.messageId)).update(deaths).update(message.content).digest('hex');
}

function storable(headers: Record<string, unknown>): string {
  // Replaces NUL and unpaired surrogates, which JSON writes as escapes in both names and values.
  return JSON.stringify(headers).replace(/\\u0000|\\ud[89a-f][0-9a-f]{2}/gi, '\\ufffd');
}
