import { Clock } from '@safeguard/platform';
import { testOffsetMs } from '@safeguard/testing';
import type { TestDatabase } from '@safeguard/testing';
import pg from 'pg';

/** A clock that starts at the tests' fixed instant and keeps running. The guards' clock in the database moves with it. */
export class MovingClock extends Clock {
  private aheadMs = testOffsetMs();
  private readonly outside: pg.Pool;

  constructor(database: TestDatabase) {
    super();
    // Ignores errors, because the pool's connection is closed when the test database is dropped.
    this.outside = new pg.Pool({ connectionString: database.superUrl, max: 1, allowExitOnIdle: true }).on('error', () => undefined);
  }

  override now(): Date {
    return new Date(Date.now() + this.aheadMs);
  }

  async moveTo(instant: Date): Promise<void> {
    this.aheadMs = instant.getTime() - Date.now();
    await this.outside.query(`UPDATE guard_clock SET "offset" = $1 * interval '1 millisecond'`, [this.aheadMs]);
  }

  advance(by: { readonly days?: number; readonly hours?: number; readonly minutes?: number }): Promise<void> {
    const { days = 0, hours = 0, minutes = 0 } = by;
    return this.moveTo(new Date(this.now().getTime() + ((days * 24 + hours) * 60 + minutes) * 60_000));
  }
}
