import { HOUR_MS } from '@safeguard/contracts';

/**
 * Wall-clock time at a place. Timetables speak it; comparing and counting hours needs the instant, which only the
 * zone's own rules give: a fixed offset would be an hour wrong for half of the year, and an hour decides who waits
 * at an airport.
 */
export interface LocalTime {
  /** `YYYY-MM-DDTHH:MM`, as on the ticket. */
  readonly local: string;
  /** IANA name, e.g. `Africa/Lagos`. */
  readonly zone: string;
}

const LOCAL = /^(20\d\d)-(\d\d)-(\d\d)T([01]\d|2[0-3]):([0-5]\d)$/;
const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(zone: string): Intl.DateTimeFormat {
  const known = formats.get(zone);
  if (known !== undefined) return known;
  const format = new Intl.DateTimeFormat('en-CA', { timeZone: zone, dateStyle: 'short', timeStyle: 'short', hourCycle: 'h23' });
  formats.set(zone, format);
  return format;
}

/** Is it a name of the IANA data base (not an offset such as `+02:00`, which knows no summer)? */
export function isZone(zone: unknown): zone is string {
  if (typeof zone !== 'string' || !/^(UTC|[A-Za-z_]+(\/[A-Za-z0-9_+-]+){1,2})$/.test(zone)) return false;
  try {
    return formatOf(zone).resolvedOptions().timeZone !== '';
  } catch {
    return false; // RangeError: no such zone
  }
}

/** What a clock on the wall of `zone` shows at `instant`. */
export function wallClock(instant: Date, zone: string): string {
  return formatOf(zone).format(instant).replace(', ', 'T');
}

/**
 * The instants at which a clock in `zone` shows `local`: one as a rule, none in the hour skipped in spring, two in the
 * hour repeated in autumn (earlier first).
 */
export function instantsOf({ local, zone }: LocalTime): Date[] {
  const parts = LOCAL.exec(local);
  if (parts === null) return [];
  const [year, month, day, hour, minute] = parts.slice(1).map(Number) as [number, number, number, number, number];
  const asUtc = Date.UTC(year, month - 1, day, hour, minute);
  if (!new Date(asUtc).toISOString().startsWith(local)) return []; // 31 February
  const quarterHours = Array.from({ length: 27 * 4 + 1 }, (_, step) => asUtc - 14 * HOUR_MS + step * 900_000); // zones run from +14 to -12
  return quarterHours.map((at) => new Date(at)).filter((at) => wallClock(at, zone) === local);
}

/** The instant of a local time; the earlier one where the hour repeats, null where no such time exists. */
export function instantOf(time: LocalTime): Date | null {
  return instantsOf(time)[0] ?? null;
}
