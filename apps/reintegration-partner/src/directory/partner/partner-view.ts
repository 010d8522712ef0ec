import { addDays, SERVICES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { PartnerStanding } from '../../matching/candidate.js';
import { DECLARATION_DAYS, partnerObstacles } from '../../matching/partner-eligibility.js';

export interface PartnerPlace {
  readonly placeId: string;
  readonly country: string;
  readonly regions: readonly string[];
  readonly premises: readonly string[];
  readonly label: string;
}

export type Vetted<P> = Omit<P, 'places'> & {
  /** What keeps it from being asked today: the open points of its vetting. Empty = it may be asked. */
  readonly obstacles: readonly string[];
  /** The first day on which one of its dates ends; null while there are obstacles. */
  readonly standsUntil: string | null;
  readonly places: readonly (Omit<PartnerPlace, 'premises'> & { readonly premises?: readonly string[] })[];
};

/**
 * A partner as it is shown: how far its vetting is, and towns where it receives people only to those who keep the entry
 * (docs/concepts/data-protection.md:
 * where a shelter is concerns nobody else).
 */
export function partnerView<P extends PartnerStanding & { readonly places: readonly PartnerPlace[] }>(
  partner: P,
  today: string,
  showsPremises: boolean,
): Vetted<P> {
  const obstacles = partnerObstacles(partner, today);
  return {
    ...partner,
    obstacles,
    standsUntil: obstacles.length > 0 ? null : firstEnd(partner),
    places: partner.places.map(({ premises, ...place }) => (showsPremises ? { ...place, premises } : place)),
  };
}

function firstEnd({ vettingExpiresOn, registrationExpiresOn, dataProtectionUntil, conflictDeclaredOn }: PartnerStanding): string | null {
  const declared = conflictDeclaredOn === null ? null : addDays(conflictDeclaredOn, DECLARATION_DAYS);
  const ends = [vettingExpiresOn, registrationExpiresOn, dataProtectionUntil, declared].filter((day) => day !== null);
  return ends.sort()[0] ?? null;
}

export type ServiceShown<S> = S & { readonly title: string; readonly unit: string };

/** A service with what its capacity is counted in (docs/reference/generated/codes.md#services). */
export const serviceView = <S extends { readonly code: ServiceCode }>(service: S): ServiceShown<S> => ({
  ...service,
  title: SERVICES[service.code].title,
  unit: SERVICES[service.code].unit,
});
