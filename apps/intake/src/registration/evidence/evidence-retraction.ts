/** The origin of a record, taken from the action that recorded it. */
export interface RecordOrigin {
  readonly evidenceId: string;
  readonly outcome: 'favourable' | 'adverse';
  readonly issuerRole: string;
  /** The issuer's account, if the issuer recorded it personally. */
  readonly issuerUser: string | null;
  /** Organisation whose account recorded it. */
  readonly organisation: string;
  readonly recordedBy: string;
  /** Whether that organisation is the authority of the case, or was when it recorded the evidence. */
  readonly byAuthority: boolean;
}

export interface Retractor {
  readonly userId: string;
  readonly organisation: string;
  /** The caller acts for the authority of the case. */
  readonly isAuthority: boolean;
  /** The policy allows the caller to retract findings for the authority. */
  readonly isSenior: boolean;
}

export type EvidenceRetractionRefusal = 'not-own-side' | 'senior-required';

/**
 * Decides who may retract a record sent through a signed link, which has no author account. A senior officer of the authority may retract a
 * favourable record, because removing it harms no one. An adverse record must be addressed by another record.
 */
function refusalForLinkRecord({ outcome }: RecordOrigin, by: Retractor): EvidenceRetractionRefusal | null {
  if (!by.isAuthority || outcome === 'adverse') return 'not-own-side';
  return by.isSenior ? null : 'senior-required';
}

/**
 * Returns why this caller may not retract the record, or null. Only the issuer may retract a record issued from their own account. The
 * authority may not retract what an outsider, such as a lawyer or assessor, filed. An adverse finding that the authority filed stays unless
 * a senior officer retracts it (docs/concepts/evidence.md).
 */
export function evidenceRetractionRefusal(record: RecordOrigin, by: Retractor): EvidenceRetractionRefusal | null {
  if (record.issuerUser?.startsWith('link|') === true) return refusalForLinkRecord(record, by);
  if (record.issuerUser !== null) return record.issuerUser === by.userId ? null : 'not-own-side';
  // Treats a partner's statement that an external user only forwarded as a signed-link record. If that partner is barred, a senior officer
  // must be able to retract the statement.
  if (record.issuerRole === 'partner' && !record.byAuthority && by.isAuthority) return refusalForLinkRecord(record, by);
  // Only its author may retract an outsider's adverse finding, because the authority can invite anyone as the lawyer's colleague.
  const isOutsidersOwn = record.outcome === 'adverse' ? record.recordedBy === by.userId : record.organisation === by.organisation;
  const isOwnSide = record.byAuthority ? by.isAuthority : isOutsidersOwn;
  if (!isOwnSide) return 'not-own-side';
  return record.outcome === 'adverse' && record.byAuthority && !by.isSenior ? 'senior-required' : null;
}
