import { addDays, addHours } from '@safeguard/contracts';
import { isOfKind, recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { dayIn } from '../mechanism/duration.js';
import { hasCorrectedDate } from './date-corrections.js';
import type { LateEntry } from './identification-kinds.js';

/** How many days before a protective period ends the person's representatives are warned. */
export const WARNING_DAYS = 7;
const USUAL_DELAY_HOURS = 24;

/** Flags an event that happened more than a day before it was entered. */
export const lateEntry = (happenedAt: Date, now: Date): LateEntry =>
  addHours(happenedAt, USUAL_DELAY_HOURS) < now ? { enteredLater: true } : {};

/** Flags an event that is dated only by its day as a late entry if that day is before yesterday. */
export const lateEntryOfDay = (day: string, now: Date, timeZone: string): LateEntry =>
  addDays(day, 1) < dayIn(now, timeZone) ? { enteredLater: true } : {};

export function isEnteredLater(record: ReferralRecord): boolean {
  const isFirstForm = (record.position === 1 || record.joined !== undefined) && isOfKind(record, 'form');
  return (isFirstForm ? lateEntry(record.happenedAt, record.recordedAt) : (record.facts as LateEntry)).enteredLater === true;
}

/**
 * Returns the record that starts a protective period, if the period must stay open until a second identifier confirms its date. That
 * applies if the record was entered late and left too little time for the usual warning.
 */
export function unconfirmedStart(file: ReferralFile, start: ReferralRecord | undefined, lastDay: string): string[] {
  if (start === undefined || !isEnteredLater(start) || hasCorrectedDate(file, start)) return [];
  if (lastDay >= addDays(dayIn(start.recordedAt, file.mechanism.calendar.timeZone), WARNING_DAYS)) return [];
  return recordsOf(file, 'date-confirmation').some(({ facts }) => facts.recordIds.includes(start.recordId)) ? [] : [start.recordId];
}
