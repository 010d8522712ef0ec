import { AWAY_AFTER_DAYS, DAY_MS } from '@safeguard/contracts';

const AWAY_AFTER_MS = AWAY_AFTER_DAYS * DAY_MS;

/** Whoever has not been seen since then may have left: nobody tells intake that an account or an authority has ended. */
export const atWorkSince = (now: Date): Date => new Date(now.getTime() - AWAY_AFTER_MS);
