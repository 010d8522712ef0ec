import type { Facts, TravelWindow } from '@safeguard/contracts';
import type { SealedRequest } from '../../vault/identity-vault/sealed-values.js';
import { isForPlan, madeForNow } from '../../registration/evidence/evidence-scope.js';

/** Left to users by ISO 3166: no country has it. */
const NOWHERE = 'ZZ';

/** Nothing tells the issuer that destination, days, way or escort have changed: what speaks for the return is asked anew. A danger is heard. */
export function isForAnotherPlan(
  records: readonly { readonly kind: string; readonly outcome: string }[],
  { madeFor: asked, plannedFor: askedDays }: SealedRequest,
  facts: Facts,
  window: TravelWindow | null,
): boolean {
  if (asked === undefined) return false;
  const { country, region, transit, escort } = madeForNow(facts);
  // Older requests do not say the days, or the way.
  const plannedFor = askedDays === undefined ? window : askedDays;
  const madeFor = { ...asked, transit: asked.transit ?? transit };
  // While place or escort are unknown, a paper would count for whatever is said next.
  const planned = {
    ...facts,
    destinationCountry: country ?? NOWHERE,
    destinationRegion: region ?? `${NOWHERE}-0`,
    escortType: escort ?? 'none',
    // It may be said after the answer too, and would rest on this asylum record.
    responsibleStateTransfer: 'yes',
  } as const;
  return !records.every((record) => isForPlan({ ...record, madeFor, plannedFor }, window, planned));
}
