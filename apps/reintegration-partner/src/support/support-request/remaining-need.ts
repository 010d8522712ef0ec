import { addDays, lastDayAllowed } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import { ADDED } from '../../catalogue/required-services.js';
import { LEAD_SERVICE } from '../../matching/match-partners.js';
import { hasLeftOutside } from '../../catalogue/need/support-need.js';
import type { NeededService, SupportNeed, Window } from '../../catalogue/need/support-need.js';
import type { SupportCase } from './support-case.js';

export const VISITS: ServiceCode = 'SV-26';

/** The days of the journey: as they were planned, unless the person left on another one (docs/concepts/lifecycle.md#states). */
export function daysOfJourney({ window, leftOn = null }: SupportNeed): Window | null {
  // Older records may hold more days than anybody can promise.
  const isCoverable = window !== null && window.latest <= lastDayAllowed(window.earliest);
  if (leftOn === null || (isCoverable && window.earliest <= leftOn && leftOn <= window.latest)) return window;
  return { earliest: leftOn, latest: leftOn };
}

/** Without what only a lapse requires of somebody who has left. The papers of somebody who was removed may have expired before. */
export function soughtAbroad(need: SupportNeed): SupportNeed {
  const isSought = ({ code, byExpiry }: NeededService): boolean => byExpiry !== true || (hasLeftOutside(need) && code !== VISITS);
  return { ...need, services: need.services.filter(isSought) };
}

/**
 * What somebody who is there already needs of others, once the days of the journey are past: from today on, the services that are still to
 * be kept. Whoever follows a person leads, also when the time of case management itself is over. The days count from the last one
 * that was planned, or from `arrivesBy` or the day on which a service came to be needed, where that is later.
 */
export function needFromNow(
  need: SupportNeed,
  today: string,
  keptDaysOf: (code: ServiceCode) => number,
  arrivesBy: string | null = null,
): SupportNeed {
  const [window, { services }] = [daysOfJourney(need), soughtAbroad(need)];
  if (window === null || window.latest >= today) return { ...need, window, services };
  const from = arrivesBy !== null && arrivesBy > window.latest ? arrivesBy : window.latest;
  const isKept = ({ code, since = from }: NeededService): boolean => addDays(since > from ? since : from, keptDaysOf(code) - 1) >= today;
  const isFollowed = services.some(isKept);
  return {
    ...need,
    window: { earliest: today, latest: today },
    services: services.filter((service) => isKept(service) || (isFollowed && service.code === LEAD_SERVICE)),
  };
}

/**
 * What a revision requires of somebody who has left, marked with what has come since. Nothing is left out: the revision may have overtaken
 * the news that she is back.
 * @param lasting what it would require if no paper or answer had lapsed
 */
export function servicesAbroad(
  required: readonly NeededService[],
  lasting: readonly NeededService[],
  { need, confirmations }: Pick<SupportCase, 'need' | 'confirmations'>,
  today: string,
): NeededService[] {
  return required.map((service) => {
    const { code, reasons } = service;
    const before = need.services.find((each) => each.code === code && each.byExpiry !== true);
    const isNew = before === undefined || (reasons.includes(ADDED) && !before.reasons.includes(ADDED));
    if (!isNew || confirmations.some(({ services }) => services.includes(code))) return { ...before, ...service };
    return lasting.some((each) => each.code === code) ? { ...service, since: today } : { ...service, byExpiry: true };
  });
}

/** What somebody who has left has come to need by this revision. */
export function newlyNeeded(before: SupportNeed | null, { services }: SupportNeed): ServiceCode[] {
  const sinceBefore = new Map(before?.services.map(({ code, since }) => [code, since]));
  return services.filter(({ code, since }) => since !== undefined && since !== sinceBefore.get(code)).map(({ code }) => code);
}
