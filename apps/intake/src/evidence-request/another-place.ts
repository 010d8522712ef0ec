import type { CaseStanding } from '../planned-return/case-standing.js';
import { isForPlace } from '../planned-return/made-for-place.js';
import type { SealedRequest } from './request-status.js';

/** Left to users by ISO 3166: no country has it. */
const NOWHERE = 'ZZ';

/** Nothing tells the issuer that the return leads elsewhere by now: what speaks for it is asked anew. A danger is heard. */
export function isForAnotherPlace(
  records: readonly { readonly kind: string; readonly outcome: string }[],
  { madeFor }: SealedRequest,
  { current }: CaseStanding,
): boolean {
  // While the return leads nowhere, a paper would count for whatever place it gets next.
  const leadsTo = {
    destinationCountry: current?.destinationCountry ?? NOWHERE,
    destinationRegion: current?.destinationRegion ?? `${NOWHERE}-0`,
    // It may be said after the answer too, and would rest on this asylum record.
    responsibleStateTransfer: 'yes',
  } as const;
  return madeFor !== undefined && !records.every((record) => isForPlace({ ...record, madeFor }, leadsTo));
}
