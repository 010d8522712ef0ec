import { DAY_MS } from '@safeguard/contracts';

const FREE_TRIES = 5;
const FIRST_MS = 60_000;
const LONGEST_MS = DAY_MS;

/**
 * Returns the end of the lock-out after this many consecutive wrong codes, or null for none. Three codes in a million are valid at a time.
 * Waits that double up to a day give a guesser about a one in a thousand chance per year.
 */
export function lockedUntil(failures: number, now: Date): Date | null {
  if (failures < FREE_TRIES) return null;
  return new Date(now.getTime() + Math.min(LONGEST_MS, FIRST_MS * 2 ** (failures - FREE_TRIES)));
}
