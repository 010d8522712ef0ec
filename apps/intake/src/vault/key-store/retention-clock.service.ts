import { Injectable } from '@nestjs/common';
import { InjectDataSource } from '@nestjs/typeorm';
import { Clock, SystemClock, Unavailable } from '@safeguard/platform';
import { DataSource } from 'typeorm';

/** SQL. Nothing waits after a long weekend without service; a wrong year is believed after five days. */
const STEP = `interval '3 days'`;

/**
 * The time by which things are erased for their age. Nothing tells a host that was off for a year from one that starts with a wrong year,
 * and an erasure cannot be taken back: a gap is believed step by step, so that operators have time to look.
 */
@Injectable()
export class RetentionClock {
  private readonly hostsClock = new SystemClock();

  constructor(
    @InjectDataSource('worker') private readonly cases: DataSource,
    private readonly clock: Clock,
  ) {}

  /** Once an hour. Never back: a clock that was in 1970 for a while would stop retention for months. Returns 0: one step is all. */
  async step(): Promise<number> {
    await this.cases.query(`UPDATE retention_clock SET reached = least($1, reached + ${STEP}) WHERE reached IS NULL OR reached < $1`, [
      this.hostsClock.now(),
    ]);
    return 0;
  }

  /** Throws `Unavailable` while the host's clock is more than a step ahead, which becomes AL-43. */
  async now(): Promise<Date> {
    const [now, ofHost] = [this.clock.now(), this.hostsClock.now()];
    const believed: unknown[] = await this.cases.query(`SELECT FROM retention_clock WHERE reached IS NULL OR reached + ${STEP} >= $1`, [
      ofHost,
    ]);
    if (believed.length === 0) throw new Unavailable('The clock is days ahead of when intake last ran');
    return now;
  }
}
