/** Where a record comes from, as its act says. */
export interface RecordOrigin {
  readonly evidenceId: string;
  readonly outcome: 'favourable' | 'adverse';
  readonly issuerRole: string;
  /** Account of the issuer, where the record is the issuer's own. */
  readonly issuerUser: string | null;
  /** Organisation whose account recorded it. */
  readonly organisation: string;
  readonly recordedBy: string;
  /** That organisation is, or was when it recorded it, the authority of the case. */
  readonly byAuthority: boolean;
}

export interface TakingBack {
  readonly userId: string;
  readonly organisation: string;
  /** The caller acts for the authority of the case. */
  readonly isAuthority: boolean;
  /** May take back findings for it, as the policy says. */
  readonly isSenior: boolean;
}

export type EvidenceRetractionRefusal = 'not-own-side' | 'senior-required';

/**
 * What came by a signed link has no account that could take it back. A favourable record wrongly given stands in nobody's way when it
 * goes, so a senior officer of the authority answers for that; an adverse one is answered by another record.
 */
function linkedRefusal({ outcome }: RecordOrigin, by: TakingBack): EvidenceRetractionRefusal | null {
  if (!by.isAuthority || outcome === 'adverse') return 'not-own-side';
  return by.isSenior ? null : 'senior-required';
}

/**
 * Why this record may not be taken back by this caller, or null. What somebody issued in the own account is theirs to take back, and
 * what an outsider filed is the outsider's: an authority does not remove what a lawyer or an assessor said. An adverse finding on the
 * authority's own paper is kept (docs/concepts/evidence.md) unless a senior officer answers for it.
 */
export function evidenceRetractionRefusal(record: RecordOrigin, by: TakingBack): EvidenceRetractionRefusal | null {
  if (record.issuerUser?.startsWith('link|') === true) return linkedRefusal(record, by);
  if (record.issuerUser !== null) return record.issuerUser === by.userId ? null : 'not-own-side';
  // An outsider only carried a partner's word here: should that partner be barred, a senior officer has to get rid of it.
  if (record.issuerRole === 'partner' && !record.byAuthority && by.isAuthority) return linkedRefusal(record, by);
  // The authority may let anybody in as a colleague of the lawyer.
  const isHers = record.outcome === 'adverse' ? record.recordedBy === by.userId : record.organisation === by.organisation;
  const isOwnSide = record.byAuthority ? by.isAuthority : isHers;
  if (!isOwnSide) return 'not-own-side';
  return record.outcome === 'adverse' && record.byAuthority && !by.isSenior ? 'senior-required' : null;
}
