import { addDaysTo, dayOf } from './calendar.js';
import { SERVICES } from './vocabulary/services.js';
import type { ServiceCode } from './vocabulary/services.js';
import { addWorkingDays } from './working-days.js';

/** The first day on which a service asked for today can begin at its usual notice (docs/reference/generated/codes.md#services). */
export function readyFrom(code: ServiceCode, today: string): string {
  const { days, kind } = SERVICES[code].lead;
  const start = new Date(`${today}T00:00:00Z`);
  const ready = kind === 'working' ? addWorkingDays(start, days) : addDaysTo(start, days);
  return dayOf(ready);
}
