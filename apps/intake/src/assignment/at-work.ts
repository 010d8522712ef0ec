import { AWAY_AFTER_DAYS } from '@safeguard/contracts';

const AWAY_AFTER_MS = AWAY_AFTER_DAYS * 86_400_000;

/** Whoever has not been seen since then may have left: nobody tells intake that an account or an authority has ended. */
export const atWorkSince = (now: Date): Date => new Date(now.getTime() - AWAY_AFTER_MS);
