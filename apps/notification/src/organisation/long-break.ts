import { nextDay, weekdayOf } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';

/**
 * Project policy: longer than any State's run of public holidays. An organisation that closes for longer still has someone responsible for
 * its cases.
 */
export const LONGEST_BREAK_DAYS = 21;

/**
 * Whether a holiday is followed by too long a period without a working day. Without this limit, an organisation could postpone all its
 * deadlines for alerts and replies.
 */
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
