import { AWAY_AFTER_DAYS, DAY_MS } from '@safeguard/contracts';

const AWAY_AFTER_MS = AWAY_AFTER_DAYS * DAY_MS;

/**
 * Returns the cut-off for active accounts. A user not seen since then may have left, because external identity providers do not report
 * ended accounts.
 */
export const activeSince = (now: Date): Date => new Date(now.getTime() - AWAY_AFTER_MS);
