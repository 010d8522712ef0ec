import { addHours, nextDay, startOf } from '@safeguard/contracts';
import type { TravelWindow } from '@safeguard/contracts';

/** The westernmost time zone is this far behind UTC. */
const LAST_ZONE_HOURS = 12;

/**
 * Returns when the travel window ends. Its dates are local, so it ends only when its last day has ended in every time zone. SQL
 * counterpart: `support_cover`.
 */
export const windowEnd = ({ latest }: TravelWindow): Date => addHours(startOf(nextDay(latest)), LAST_ZONE_HOURS);
