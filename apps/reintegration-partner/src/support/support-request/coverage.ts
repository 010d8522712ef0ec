import { isHousing } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { SupportNeed } from '../../catalogue/need/support-need.js';
import { isNearExcludedPlace } from '../../matching/suitability.js';

/** The parts of a confirmation that a changed need can exceed. */
export interface ConfirmationScope {
  readonly services: readonly ServiceCode[];
  readonly coversFrom: string;
  readonly coversTo: string;
  readonly country: string;
  /** Null if the confirmation was given for the whole country. */
  readonly region: string | null;
  readonly persons: number;
  readonly children: number;
  /** The districts where this place of the partner receives people. */
  readonly premises: readonly string[];
}

/**
 * Returns why a confirmation no longer covers a need; empty if it does. It checks every day of the window, the place and the number of
 * people. Services are checked separately, because a confirmation may cover only some.
 */
export function coverageGaps(given: ConfirmationScope, need: SupportNeed): string[] {
  const gaps: string[] = [];
  const { window } = need;
  if (window === null || given.coversFrom > window.earliest || given.coversTo < window.latest) gaps.push('date');
  if (given.country !== need.country || (given.region !== null && given.region !== need.region)) gaps.push('place');
  if (isNearExcludedPlace(given, need)) gaps.push('place-excluded');
  if (need.heads.persons > given.persons) gaps.push('units');
  return gaps;
}

const RECEPTION_AND_TRANSPORT: readonly ServiceCode[] = ['SV-01', 'SV-02'];

/**
 * Whether a change in the need requires the partner to reaffirm. Every partner must know of a child. A shelter may accept men, children or
 * wheelchairs, yet have reserved a bed in the women's room upstairs. Proof of an adult's age is no change, because every age is unknown at
 * first. Nor is a newly recorded gender, because only housing open to all was asked.
 * @param hasArrived whether the person no longer needs reception
 */
export function mayNotSuit({ services }: ConfirmationScope, before: SupportNeed, need: SupportNeed, hasArrived: boolean): boolean {
  if (need.heads.children > before.heads.children) return true;
  const needsAccess = need.accessibility.some((requirement) => !before.accessibility.includes(requirement));
  if (needsAccess && !hasArrived && services.some((code) => RECEPTION_AND_TRANSPORT.includes(code))) return true;
  const isHoused = (of: SupportNeed): boolean => of.services.some(({ code }) => isHousing(code) && services.includes(code));
  if (!isHoused(need)) return false;
  // The shelter was not asked about corrections that were made while no bed was needed.
  if (!isHoused(before)) return true;
  return (
    (need.gender !== before.gender && before.gender !== 'unknown') ||
    (need.ageBand !== before.ageBand && !(before.ageBand === 'unknown' && need.ageBand === 'adult')) ||
    need.companionGenders.some((gender) => gender !== before.gender && !before.companionGenders.includes(gender)) ||
    (need.shelterNeeds ?? []).some((each) => before.shelterNeeds?.includes(each) !== true) ||
    needsAccess
  );
}

/** Returns the required services that no confirmation covers. */
export function uncoveredServices(need: SupportNeed, confirmed: readonly { readonly services: readonly ServiceCode[] }[]): ServiceCode[] {
  const covered = new Set(confirmed.flatMap((each) => each.services));
  return need.services.map((service) => service.code).filter((code) => !covered.has(code));
}
