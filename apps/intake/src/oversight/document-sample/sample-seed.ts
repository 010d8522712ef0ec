import { createHash } from 'node:crypto';
import { dayOf, HOUR_MS } from '@safeguard/contracts';

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Returns the commitment to a month's secret, which is published before any draw. */
export const commitmentTo = (secret: string): string => sha256(secret);

/**
 * Returns the seed of a draw. The installation fixes its secret and the list of records before the monitor chooses a nonce. The monitor
 * chooses before the secret is revealed. Neither side can steer the draw, and anybody can reproduce it afterwards.
 */
export const seedOf = (secret: string, nonce: string, populationDigest: string): string =>
  sha256(`${secret}\n${nonce}\n${populationDigest}`);

/** Returns the first day of the latest month that has ended and whose last transactions have certainly finished. */
export function monthToClose(now: Date): string {
  const settled = new Date(now.getTime() - HOUR_MS);
  return dayOf(new Date(Date.UTC(settled.getUTCFullYear(), settled.getUTCMonth() - 1, 1)));
}
