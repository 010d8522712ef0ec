import { addDays } from '@safeguard/contracts';
import type { Tri } from '@safeguard/contracts';

/** A publisher's report of an event or advisory. A null value means that it has ended. */
export interface ReportedEvent {
  readonly flag: string;
  readonly country: string;
  readonly key: string;
  readonly value: Exclude<Tri, 'no'> | null;
  readonly text: string;
  /** The event's first day. For an ended event, it is set only if the event is certain to have happened. */
  readonly from: string | null;
  /** The earliest first day that the file allows, such as the first of a stated month. Absent if the file gives no date. */
  readonly notBefore?: string;
}
/** The entry created from an earlier report of the same event. */
export interface EarlierReport {
  readonly eventId: string;
  readonly flag: string;
  readonly country: string;
  readonly key: string;
  readonly value: Tri;
  readonly from: string;
  /**
   * True if the entry has not ended and no end request is pending. Otherwise a repeated report creates a new entry, which the pending
   * request cannot end.
   */
  readonly isOpen: boolean;
}
export interface EventDifference {
  readonly country: string;
  readonly flag: string;
  readonly key: string;
  readonly text: string;
  /** Null if the event is not on record or has ended. */
  readonly from: Tri | null;
  readonly to: Tri | null;
  /** The first day of the new entry, even if the event is already over. Null if no entry is created. */
  readonly since: string | null;
  /** The entry to end. It ends at once if `unknown` becomes `yes`, and otherwise when a second analyst agrees. */
  readonly ends: string | null;
}

const keyOf = ({ flag, country, key }: { flag: string; country: string; key: string }): string => [flag, country, key].join('\n');

/**
 * Checks whether the event began later than its entry says. Compares `notBefore`, because `from` may be a guess that changes with the
 * import date.
 */
function beganLater({ notBefore }: ReportedEvent, last: EarlierReport): boolean {
  return notBefore !== undefined && notBefore > last.from;
}

/**
 * Returns the new entry's first day. A file cannot backdate an event, or earlier assessments and notes would count as made after it. An
 * event that worsens gets a new first day, because assessments made under an orange alert did not consider the red alert.
 */
function firstDay(event: ReportedEvent, last: EarlierReport | undefined, today: string): string | null {
  const { value, from } = event;
  if (last === undefined || from === null) return from;
  if (value === null && last.value === 'yes' && !beganLater(event, last)) return null;
  const lastSure = value === null ? addDays(today, -1) : today;
  const earliest = value !== 'unknown' && last.value === 'unknown' && lastSure > last.from ? lastSure : last.from;
  return from < earliest ? earliest : from;
}

/**
 * Checks whether an event would end on its first day, which is treated as a mistake. The event stays in force until a later day's file says
 * that it is over.
 */
function endsOnFirstDay(event: ReportedEvent, last: EarlierReport | undefined, today: string): boolean {
  return event.value === null && event.from !== null && (firstDay(event, last, today) ?? last?.from) === today;
}

/** The reports of one file. `isOvertaken` is true if a newer file from the same source was already applied. */
export interface Reports {
  readonly source: string;
  readonly events: readonly ReportedEvent[];
  readonly isOvertaken: boolean;
}

/**
 * Returns the changes that these reports would make to the recorded entries. An entry that the file does not mention stays as it is. A
 * superseded file never ends or weakens an entry. An event that ended before it was recorded as verified is still entered once, because it
 * invalidates earlier assessments (EV-01). For the same reason, an event that began later than its entry says is entered again.
 */
export function diffEvents(
  earlier: readonly EarlierReport[],
  reported: readonly ReportedEvent[],
  today: string,
  isOvertaken = false,
): EventDifference[] {
  const known = new Map(earlier.map((entry) => [keyOf(entry), entry]));
  return reported.flatMap((event): EventDifference[] => {
    const { country, flag, key, text } = event;
    const last = known.get(keyOf(event));
    const open = last?.isOpen === true ? last : undefined;
    const value = endsOnFirstDay(event, last, today) ? 'yes' : event.value;
    const since = firstDay({ ...event, value }, last, today);
    const changes =
      open === undefined ? since !== null : (open.value !== value || beganLater(event, open)) && (!isOvertaken || value === 'yes');
    return changes ? [{ country, flag, key, text, from: open?.value ?? null, to: value, since, ends: open?.eventId ?? null }] : [];
  });
}
