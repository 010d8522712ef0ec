import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { createService, Schedule } from '@safeguard/platform';
import type { Override, ServiceOptions } from '@safeguard/platform';
import { ManualSchedule, until } from '@safeguard/testing';
import type { DataSource } from 'typeorm';
import { Housekeeping } from '../src/housekeeping.js';
import { TABLES } from '../src/messaging.module.js';
import { OutboxRelay } from '../src/outbox.relay.js';
import { RabbitMqServer } from '../src/rabbitmq.server.js';
import { readyToSend } from './harness.js';

const MAX_ROUNDS = 200;
/**
 * `drain` runs work with a longer interval than this only in its first round, because the duplicate rescan marks recent cases as due each
 * time it runs.
 */
const FREQUENT_MS = 15_000;

/** Creates a service whose background work runs only in `drain`. Its start-up resend is over when this returns. */
export async function serviceWithoutTimers(options: ServiceOptions, overrides: readonly Override[] = []): Promise<NestFastifyApplication> {
  const app = await createService(options, [...overrides, [Schedule, new ManualSchedule()]]);
  // Stops housekeeping, which counts each of its runs as one minute, so `drain` must not run it.
  await app.get(Housekeeping).stop();
  await readyToSend(app);
  return app;
}

/** How many messages the services have sent so far, or undefined while one is still in an outbox. */
async function sentBy(apps: readonly NestFastifyApplication[]): Promise<number | undefined> {
  const counts = await Promise.all(
    apps.map(async (app) => {
      await app.get(OutboxRelay).sweepNow();
      const [{ unsent, sent }] = await app
        .get<DataSource>(TABLES)
        .query('SELECT EXISTS (SELECT FROM outbox) AS unsent, (SELECT count(*)::int FROM sent_message) AS sent');
      return unsent ? NaN : (sent as number);
    }),
  );
  const total = counts.reduce((sum, count) => sum + count, 0);
  return Number.isNaN(total) ? undefined : total;
}

/** Waits until the services have sent and handled every message, and returns how many they have sent so far. It runs no due work. */
export function settle(apps: readonly NestFastifyApplication[]): Promise<number> {
  const isSettled = async (): Promise<number | undefined> => {
    const before = await sentBy(apps);
    if (before === undefined) return undefined;
    const idle = await Promise.all(apps.map((app) => app.get(RabbitMqServer).isIdle()));
    return idle.every(Boolean) && (await sentBy(apps)) === before ? before : undefined;
  };
  return until(isSettled, undefined, 'empty outboxes and idle consumers');
}

export interface DrainOptions {
  /** Other services, which only exchange messages with the service under test. */
  readonly peers?: readonly NestFastifyApplication[];
  /** Waits for work that a task has begun and left running. */
  readonly idle?: () => Promise<void>;
}

/** Runs due work, empties the outboxes and waits for the consumers, until a whole round does nothing. */
export async function drain(app: NestFastifyApplication, { peers = [], idle }: DrainOptions = {}): Promise<void> {
  const apps = [app, ...peers];
  await idle?.();
  let sent = await settle(apps);
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const done = await app.get<Schedule, ManualSchedule>(Schedule).runAll(round === 0 ? Infinity : FREQUENT_MS);
    await idle?.();
    const before = sent;
    sent = await settle(apps);
    if (done === 0 && sent === before) return;
  }
  throw new Error(`Background work had not ended after ${String(MAX_ROUNDS)} rounds.`);
}
