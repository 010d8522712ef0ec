import { TimerSchedule } from '@safeguard/platform';

/** Real timers that never rest. Tests move the clock and edit rows, and neither would wake an idle service. */
export class WakefulSchedule extends TimerSchedule {
  override get isIdle(): boolean {
    return false;
  }
}
