import { dayOf } from '@safeguard/contracts';

/**
 * Returns the first day on which a value is no longer used. Its age runs from the end of the reference period
 * (docs/concepts/destinations.md).
 */
export function staleOn(referenceEnd: string, months: number): string {
  const end = new Date(`${referenceEnd}T00:00:00Z`);
  const day = end.getUTCDate();
  end.setUTCDate(1);
  end.setUTCMonth(end.getUTCMonth() + months);
  const lastDay = new Date(Date.UTC(end.getUTCFullYear(), end.getUTCMonth() + 1, 0)).getUTCDate();
  end.setUTCDate(Math.min(day, lastDay) + 1);
  return dayOf(end);
}
