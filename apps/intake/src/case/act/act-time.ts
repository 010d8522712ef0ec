/** The tolerance for browser and phone clocks that run ahead. Anything later is in the future. */
const SKEW_MS = 2 * 60_000;
/** No recorded action can predate the Palermo Protocol of 2000. */
const EARLIEST_MS = Date.UTC(2000, 0, 1);

export interface ActTimeRefusal {
  readonly rule: 'act-time-future' | 'act-time-absurd' | 'act-time-too-early';
  readonly detail: string;
}

/** The earliest time at which an action can have happened, and the event that sets it. */
export interface NotBefore {
  readonly at: Date;
  readonly what: string;
}

/**
 * Returns why `happenedAt` is not a valid time for an action, or null. Actions are never recorded in advance, because a future consent or
 * departure would satisfy a guard with something that has not happened.
 */
export function actTimeRefusal(happenedAt: Date, now: Date, notBefore?: NotBefore): ActTimeRefusal | null {
  const at = happenedAt.getTime();
  if (Number.isNaN(at)) return { rule: 'act-time-absurd', detail: 'must be a valid date and time' };
  if (at > now.getTime() + SKEW_MS) return { rule: 'act-time-future', detail: 'must not be in the future' };
  if (at < EARLIEST_MS) return { rule: 'act-time-absurd', detail: 'must not be before the year 2000' };
  if (notBefore !== undefined && at < notBefore.at.getTime() - SKEW_MS) {
    return { rule: 'act-time-too-early', detail: `must not be before ${notBefore.what} (${notBefore.at.toISOString()})` };
  }
  return null;
}
