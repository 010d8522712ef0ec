import type { components } from '../../shared/api/schema.js';

export type Referral = components['schemas']['ReferralView'];
export type ReferralRecord = components['schemas']['ReferralRecordView'];
export type RoleOnFile = Referral['roles'][number];

export interface SectionProps {
  readonly referral: Referral;
}

/** The roles that act for the person. */
export const PERSONS_SIDE = ['counsellor', 'representative', 'guardian'] as const;
export const CASEWORKERS = ['identifier', ...PERSONS_SIDE] as const;
export const NOT_COUNSELLOR = ['identifier', 'representative', 'guardian'] as const;

export const hasRole = ({ roles }: Referral, wanted: readonly RoleOnFile[]): boolean => roles.some((role) => wanted.includes(role));

/** True if the user has one of these roles and the referral is open. */
export const mayRecord = (referral: Referral, wanted: readonly RoleOnFile[]): boolean =>
  referral.state !== 'closed' && hasRole(referral, wanted);

/** Returns the records of these kinds that have not been retracted, oldest first. */
export const recordsOf = ({ records }: Referral, ...kinds: readonly ReferralRecord['kind'][]): ReferralRecord[] =>
  records.filter(({ kind, isRetracted }) => kinds.includes(kind) && !isRetracted);

/**
 * True if the referral continues in another referral, which holds the current consents. An attachment made by release 0.2.0 is not a join.
 */
export const isJoined = (referral: Referral): boolean =>
  referral.attachedTo !== null && recordsOf(referral, 'closing').at(-1)?.facts['isJoined'] === true;

/** Merges a record's codes and texts, as its form sent them. */
export const dataOf = (record: ReferralRecord | undefined): Record<string, unknown> => ({ ...record?.facts, ...record?.content });
