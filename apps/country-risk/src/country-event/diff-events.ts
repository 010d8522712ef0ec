import { addDays } from '@safeguard/contracts';
import type { Tri } from '@safeguard/contracts';

/** What a publisher reports of an event or advisory; value null: it has ended. */
export interface ReportedEvent {
  readonly flag: string;
  readonly country: string;
  readonly key: string;
  readonly value: Exclude<Tri, 'no'> | null;
  readonly text: string;
  /** Its first day; of one that has ended, only if it is sure to have happened. */
  readonly from: string | null;
  /** The earliest first day that the file allows: of a month the first. Absent where it tells none. */
  readonly notBefore?: string;
}
/** The entry made of an earlier report of the same event. */
export interface EarlierReport {
  readonly eventId: string;
  readonly flag: string;
  readonly country: string;
  readonly key: string;
  readonly value: Tri;
  readonly from: string;
  /** Neither ended nor asked to be: what is reported again gets an entry of its own, which that request cannot end. */
  readonly isOpen: boolean;
}
export interface EventDifference {
  readonly country: string;
  readonly flag: string;
  readonly key: string;
  readonly text: string;
  /** null: not on record, or ended. */
  readonly from: Tri | null;
  readonly to: Tri | null;
  /** First day of the entry that is made of it, also of one that is over already; null: none is made. */
  readonly since: string | null;
  /** Entry that ends with it: at once if a maybe becomes a yes, else when a second analyst ends it too. */
  readonly ends: string | null;
}

const keyOf = ({ flag, country, key }: { flag: string; country: string; key: string }): string => [flag, country, key].join('\n');

/** Not by `from`: where that is a guess, it moves with the day of the import. */
function beganLater({ notBefore }: ReportedEvent, last: EarlierReport): boolean {
  return notBefore !== undefined && notBefore > last.from;
}

/**
 * No file dates an event back: assessments and notes from before it would count as made after it. Nor does one that grows worse keep
 * its first day: what was assessed under an orange alert knew nothing of the red.
 */
function firstDay(event: ReportedEvent, last: EarlierReport | undefined, today: string): string | null {
  const { value, from } = event;
  if (last === undefined || from === null) return from;
  if (value === null && last.value === 'yes' && !beganLater(event, last)) return null;
  const lastSure = value === null ? addDays(today, -1) : today;
  const earliest = value !== 'unknown' && last.value === 'unknown' && lastSure > last.from ? lastSure : last.from;
  return from < earliest ? earliest : from;
}

/** What is ended on its first day is taken for a mistake: it runs until a file of a later day says that it is over. */
function isOverTooSoon(event: ReportedEvent, last: EarlierReport | undefined, today: string): boolean {
  return event.value === null && event.from !== null && (firstDay(event, last, today) ?? last?.from) === today;
}

/** The reports of one file. `isOvertaken`: a newer file of its source was applied. */
export interface Reports {
  readonly source: string;
  readonly events: readonly ReportedEvent[];
  readonly isOvertaken: boolean;
}

/**
 * What reports would change of the entries on record. What a file does not mention stays as it is: silence ends nothing. Nor does a file
 * that is overtaken end or soften anything. What is over before it was on record as sure is entered once: assessments fall with it (EV-01).
 * So they do with what began later than its entry says, which is entered anew.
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
    const value = isOverTooSoon(event, last, today) ? 'yes' : event.value;
    const since = firstDay({ ...event, value }, last, today);
    const changes =
      open === undefined ? since !== null : (open.value !== value || beganLater(event, open)) && (!isOvertaken || value === 'yes');
    return changes ? [{ country, flag, key, text, from: open?.value ?? null, to: value, since, ends: open?.eventId ?? null }] : [];
  });
}
