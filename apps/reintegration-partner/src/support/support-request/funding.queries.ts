import type { FundingTerms } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

interface OfferTerms {
  readonly caseRef: string;
  readonly partnerId: string;
  readonly funding: FundingTerms;
}

export const fundedOffers = (tx: Tx, caseRefs: readonly string[]): Promise<OfferTerms[]> =>
  tx.query(
    'SELECT case_ref AS "caseRef", partner_id AS "partnerId", funding FROM offer WHERE case_ref = ANY ($1) AND funding IS NOT NULL',
    [caseRefs],
  );
