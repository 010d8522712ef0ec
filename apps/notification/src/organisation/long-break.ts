import { nextDay, weekdayOf } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';

/** Ours: longer than any State's run of public holidays. Whoever closes for longer still has somebody who answers for people. */
export const LONGEST_BREAK_DAYS = 21;

/** Whether a holiday is followed by no working day for too long: an organisation could so put off every alert and answer that it owes. */
export function hasLongBreak({ weekend, holidays }: OrganisationCalendar): boolean {
  const free = new Set(holidays);
  return holidays.some((first) => {
    let day = first;
    for (let days = 0; days < LONGEST_BREAK_DAYS; days += 1) {
      day = nextDay(day);
      if (!free.has(day) && !weekend.includes(weekdayOf(day))) return false;
    }
    return true;
  });
}
