import { Logger } from '@nestjs/common';
import { SystemClock } from '../clock.js';
import type { Clock } from '../clock.js';

/** More than a wrong time zone makes, or a machine that slept overnight. */
const LEAP_MS = 24 * 3_600_000;
/** The leap may have put the clock right, and then alarms are waiting. */
const DOUBTED_FOR_MS = 15 * 60_000;

/** Compares the host's clock with the time that has passed. One round by a clock that is a year ahead uses up every deadline of that year. */
export class ClockWatch {
  private readonly logger = new Logger('Due');
  private believedStart: number;
  private doubtedSince: number | undefined;

  constructor(
    private readonly clock: Clock = new SystemClock(),
    private readonly elapsedMs = () => performance.now(),
  ) {
    this.believedStart = this.start();
  }

  /** From a leap until the clock is back, for a quarter of an hour at most. */
  isInDoubt(): boolean {
    const start = this.start();
    const leapMs = Math.round(start - this.believedStart);
    if (Math.abs(leapMs) > LEAP_MS) {
      if (this.doubtedSince === undefined)
        this.logger.error({ leapMs }, 'the clock has leapt: due work waits 15 minutes, or until a restart');
      this.doubtedSince ??= this.elapsedMs();
      if (this.elapsedMs() - this.doubtedSince < DOUBTED_FOR_MS) return true;
    }
    this.believedStart = start;
    this.doubtedSince = undefined;
    return false;
  }

  /** When this process began, by what the clock says now. */
  private start(): number {
    return this.clock.now().getTime() - this.elapsedMs();
  }
}
