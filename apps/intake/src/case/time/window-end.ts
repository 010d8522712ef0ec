import { addHours, nextDay, startOf } from '@safeguard/contracts';
import type { TravelWindow } from '@safeguard/contracts';

/** The westernmost time zone is this far behind UTC. */
const LAST_ZONE_HOURS = 12;

/** The window's dates are local, so it is over only when its last day has ended everywhere. SQL counterpart: `support_cover`. */
export const windowEnd = ({ latest }: TravelWindow): Date => addHours(startOf(nextDay(latest)), LAST_ZONE_HOURS);
