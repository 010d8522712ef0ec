import type { ServiceCode } from '@safeguard/contracts';
import { addDays } from '../calendar/days.js';
import { LEAD_SERVICE } from '../matching/match-partners.js';
import type { SupportNeed, Window } from '../need/support-need.js';

/** The days of the journey: as they were planned, unless the person left on another one (domain reference 3.1, row 5a). */
export function daysOfJourney({ window, leftOn = null }: SupportNeed): Window | null {
  if (leftOn === null || (window !== null && window.earliest <= leftOn && leftOn <= window.latest)) return window;
  return { earliest: leftOn, latest: leftOn };
}

/**
 * What somebody who is there already needs of others, once the days of the journey are past: from today on, the services that are still to
 * be kept. Whoever follows a person leads, also when the time of case management itself is over. The days count from the last one
 * that was planned, or from `arrivesBy` where that is later.
 */
export function needFromNow(
  need: SupportNeed,
  today: string,
  keptDaysOf: (code: ServiceCode) => number,
  arrivesBy: string | null = null,
): SupportNeed {
  const [window, { services }] = [daysOfJourney(need), need];
  if (window === null || window.latest >= today) return { ...need, window };
  const from = arrivesBy !== null && arrivesBy > window.latest ? arrivesBy : window.latest;
  const isKept = (code: ServiceCode): boolean => addDays(from, keptDaysOf(code) - 1) >= today;
  const isFollowed = services.some(({ code }) => isKept(code));
  return {
    ...need,
    window: { earliest: today, latest: today },
    services: services.filter(({ code }) => isKept(code) || (isFollowed && code === LEAD_SERVICE)),
  };
}
