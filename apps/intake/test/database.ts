import { testDatabase, testOffsetMs } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';
import { SCHEMA } from '../src/database/index.js';

/** Sets `guard_now()` to `testNow()` plus an interval such as `'-20 days'`. */
export const setGuardClock = (owner: Pick<pg.Client, 'query'>, later = '0'): Promise<unknown> =>
  owner.query(`UPDATE guard_clock SET "offset" = $1 * interval '1 millisecond' + $2::interval`, [testOffsetMs(), later]);

/** An intake database whose guards run on the tests' time. In SQL, tests read that time with `guard_now()`. */
export async function intakeDatabase(): Promise<TestDatabase> {
  const database = await testDatabase('intake', SCHEMA);
  const owner = new pg.Client({ connectionString: database.ownerUrl });
  await owner.connect();
  await setGuardClock(owner);
  await owner.end();
  return database;
}
