import { addDays, SERVICES } from '@safeguard/contracts';
import type { ServiceCode } from '@safeguard/contracts';
import type { PartnerVetting } from '../../matching/candidate.js';
import { DECLARATION_DAYS, vettingBlockers } from '../../matching/partner-eligibility.js';

export interface PartnerPlace {
  readonly placeId: string;
  readonly country: string;
  readonly regions: readonly string[];
  readonly premises: readonly string[];
  readonly label: string;
}

export type WithVettingStatus<P> = Omit<P, 'places'> & {
  /** The open vetting points that prevent offers today. If it is empty, the partner may be asked. */
  readonly obstacles: readonly string[];
  /** The earliest of the partner's expiry dates. It is null while `obstacles` is not empty. */
  readonly standsUntil: string | null;
  readonly places: readonly (Omit<PartnerPlace, 'premises'> & { readonly premises?: readonly string[] })[];
};

/**
 * Builds a partner's view with its vetting status. Only users who may edit the entry see its premises, because a shelter's location is
 * confidential (docs/concepts/data-protection.md).
 */
export function partnerView<P extends PartnerVetting & { readonly places: readonly PartnerPlace[] }>(
  partner: P,
  today: string,
  showsPremises: boolean,
): WithVettingStatus<P> {
  const obstacles = vettingBlockers(partner, today);
  return {
    ...partner,
    obstacles,
    standsUntil: obstacles.length > 0 ? null : earliestExpiry(partner),
    places: partner.places.map(({ premises, ...place }) => (showsPremises ? { ...place, premises } : place)),
  };
}

function earliestExpiry({
  vettingExpiresOn,
  registrationExpiresOn,
  dataProtectionUntil,
  conflictDeclaredOn,
}: PartnerVetting): string | null {
  const declared = conflictDeclaredOn === null ? null : addDays(conflictDeclaredOn, DECLARATION_DAYS);
  const ends = [vettingExpiresOn, registrationExpiresOn, dataProtectionUntil, declared].filter((day) => day !== null);
  return ends.sort()[0] ?? null;
}

export type ServiceShown<S> = S & { readonly title: string; readonly unit: string };

/** Adds the service's title and capacity unit (docs/reference/generated/codes.md#services). */
export const serviceView = <S extends { readonly code: ServiceCode }>(service: S): ServiceShown<S> => ({
  ...service,
  title: SERVICES[service.code].title,
  unit: SERVICES[service.code].unit,
});
