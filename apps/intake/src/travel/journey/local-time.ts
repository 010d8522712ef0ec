import { instantOf as instantIn, isTimeZone, wallClock } from '@safeguard/contracts';

/**
 * A wall-clock time at a place, as in timetables. Converting it to an instant needs the zone's rules, because a fixed offset is an hour
 * wrong for half of the year.
 */
export interface LocalTime {
  /** `YYYY-MM-DDTHH:MM`, as on the ticket. */
  readonly local: string;
  /** IANA name, e.g. `Africa/Lagos`. */
  readonly zone: string;
}

const LOCAL = /^(20\d\d-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01]))T([01]\d|2[0-3]):([0-5]\d)$/;

/** Whether the value is an IANA time zone name. An offset such as `+02:00` is not, because it ignores summer time. */
export const isZone = (zone: unknown): zone is string => typeof zone === 'string' && /^UTC$|\//.test(zone) && isTimeZone(zone);

/** Returns the instant of a local time: the earlier one if the hour repeats, or null if the time does not exist. */
export function instantOf({ local, zone }: LocalTime): Date | null {
  const [, day, hour, minute] = LOCAL.exec(local) ?? [];
  if (day === undefined) return null;
  const instant = instantIn({ day, minute: Number(hour) * 60 + Number(minute) }, zone);
  // Rejects 31 February, and the hour that is skipped in spring.
  return wallClock(instant, zone) === local ? instant : null;
}
