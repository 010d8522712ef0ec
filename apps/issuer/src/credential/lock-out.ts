import { DAY_MS } from '@safeguard/contracts';

const FREE_TRIES = 5;
const FIRST_MS = 60_000;
const LONGEST_MS = DAY_MS;

/**
 * Until when nobody may try again after so many wrong codes in a row; null = at once. One code in a million is right, three at
 * a time: waits that double up to a day leave a guesser a chance of about one in a thousand a year.
 */
export function lockedUntil(failures: number, now: Date): Date | null {
  if (failures < FREE_TRIES) return null;
  return new Date(now.getTime() + Math.min(LONGEST_MS, FIRST_MS * 2 ** (failures - FREE_TRIES)));
}
