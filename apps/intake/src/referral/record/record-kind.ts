import type { ReferralRole } from '@safeguard/contracts';

/** Who may add and read one kind of record. */
export interface KindRules {
  /** Empty if only the system adds this kind. */
  readonly addedBy: readonly ReferralRole[];
  /** A monitor reads the facts but never the content. The data protection officer's export includes every kind. */
  readonly readers: readonly ReferralRole[];
  /** Other readers who get the facts without the content. */
  readonly factsOnly?: readonly ReferralRole[];
  /** If set, the author's role can also read the record. */
  readonly authorReads?: true;
  /** If set, only readers in the author's organisation see the record. The policy `referral_record_read` lists these kinds too. */
  readonly isInternal?: true;
  /** If set, the record cannot be retracted. */
  readonly isFinal?: true;
  /** If set, the record may be added to a closed referral. */
  readonly afterClosing?: true;
}

/** `Records` maps each kind to its `facts` (stored in the clear: codes, dates, amounts) and its `content` (encrypted). */
export type KindsOf<Records> = { readonly [Kind in keyof Records]: KindRules };

export interface Reasons {
  readonly reasons?: string | undefined;
}

/** Any record may name a parent record with which it was created. It is retracted together with that parent. */
export interface PartOf {
  readonly parentId?: string | undefined;
}

export const PERSONS_SIDE = ['representative', 'guardian', 'counsellor'] as const satisfies readonly ReferralRole[];
/** Every role that works on a referral. */
export const CASEWORKERS = ['identifier', ...PERSONS_SIDE] as const satisfies readonly ReferralRole[];
export const CASEWORKERS_AND_MONITOR = [...CASEWORKERS, 'monitor'] as const satisfies readonly ReferralRole[];
