import type pg from 'pg';
import { until } from './until.js';

const WAITING = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`;

/**
 * Waits until at least `count` database sessions wait for a lock. `observer` must not be in a transaction, because it would then read stale
 * statistics.
 */
export async function untilWaitingForLock(observer: pg.ClientBase | pg.Pool, count = 1): Promise<void> {
  await until(async () => (await observer.query(WAITING)).rows.length >= count, undefined, `${String(count)} waiting for a lock`);
}
