import { createHash } from 'node:crypto';
import { dayOf, HOUR_MS } from '@safeguard/contracts';

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

/** What is published about the secret of a month before anybody draws. */
export const commitmentTo = (secret: string): string => sha256(secret);

/**
 * The seed of a draw. The installation fixed its secret and the list of records before the monitor named a number, and the monitor
 * names the number before the secret is told: neither can steer what is drawn, and afterwards anybody can work it out again.
 */
export const seedOf = (secret: string, nonce: string, populationDigest: string): string =>
  sha256(`${secret}\n${nonce}\n${populationDigest}`);

/** The month before the one of this instant, once its last transactions are surely over; as its first day. */
export function monthToClose(now: Date): string {
  const settled = new Date(now.getTime() - HOUR_MS);
  return dayOf(new Date(Date.UTC(settled.getUTCFullYear(), settled.getUTCMonth() - 1, 1)));
}
