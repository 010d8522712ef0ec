import type { Facts, TravelWindow } from '@safeguard/contracts';
import type { EncryptedRequest } from '../../vault/identity-vault/encrypted-values.js';
import { isForPlan, currentEvidenceScope } from '../../registration/evidence/evidence-scope.js';

/** A placeholder country code. ISO 3166 reserves it for private use, so no country has it. */
const NOWHERE = 'ZZ';

/**
 * Returns whether favourable records were requested for another destination, dates, route or escort. The issuer is not told of such
 * changes, so these records must be requested again. Adverse records are always accepted.
 */
export function isForAnotherPlan(
  records: readonly { readonly kind: string; readonly outcome: string }[],
  { madeFor: asked, plannedFor: askedDays }: EncryptedRequest,
  facts: Facts,
  window: TravelWindow | null,
): boolean {
  if (asked === undefined) return false;
  const { country, region, transit, escort } = currentEvidenceScope(facts);
  // Older requests did not store the dates or the route.
  const plannedFor = askedDays === undefined ? window : askedDays;
  const madeFor = { ...asked, transit: asked.transit ?? transit };
  // Uses placeholders for an unknown place or escort. Otherwise a record would count for whatever is entered next.
  const planned = {
    ...facts,
    destinationCountry: country ?? NOWHERE,
    destinationRegion: region ?? `${NOWHERE}-0`,
    escortType: escort ?? 'none',
    // Assumes a transfer of the asylum claim, because a transfer stated after the submission would rely on this asylum record.
    responsibleStateTransfer: 'yes',
  } as const;
  return !records.every((record) => isForPlan({ ...record, madeFor, plannedFor }, window, planned));
}
