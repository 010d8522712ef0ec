import type pg from 'pg';
import { until } from './until.js';

const WAITING = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`;

/** Waits until at least `count` sessions of the database wait for a lock. `observer` is in no transaction, where it would see the past. */
export async function untilWaitingForLock(observer: pg.ClientBase | pg.Pool, count = 1): Promise<void> {
  await until(async () => (await observer.query(WAITING)).rows.length >= count, undefined, `${String(count)} waiting for a lock`);
}
