import type { PackagePart } from '@safeguard/contracts';
import { CASEWORKERS, CASEWORKERS_AND_MONITOR, PERSONS_SIDE } from '../record/record-kind.js';
import type { KindsOf, Reasons } from '../record/record-kind.js';
import type { PackageContent } from './package-format.js';

export const PACKAGE_ANSWERS = ['accepted', 'declined'] as const;
export const PACKAGE_CHANNELS = ['api', 'file'] as const;

export type PackageAnswer = (typeof PACKAGE_ANSWERS)[number];
export type PackageChannel = (typeof PACKAGE_CHANNELS)[number];

interface Peer {
  readonly peer: string;
  readonly peerName: string;
  readonly country: string;
}

/** `package`, `package-delivery` and `package-outcome` form a referral's disclosure log. */
export interface PackageRecords {
  /** The parts that the person agreed to send, recorded together with the consent (CN-10). */
  'package-choice': { facts: { readonly recipient: string; readonly parts: readonly PackagePart[] }; content: object };
  /** A package sent abroad. The record id is the package number. The content is exactly what the recipient can read. */
  package: {
    /** `isAuthority` is missing from packages of release 0.3.0. */
    facts: Peer & { readonly parts: readonly PackagePart[]; readonly expiresAt: string; readonly isAuthority?: boolean };
    content: PackageContent;
  };
  'package-delivery': {
    facts: { readonly packageId: string; readonly channel: PackageChannel; readonly message: 'referral' | 'revocation' };
    content: object;
  };
  'package-outcome': { facts: { readonly packageId: string; readonly outcome: PackageAnswer | 'revoked' }; content: Reasons };
  /** Recorded on a referral that was opened from a package. A foreign decision is for information only. */
  'foreign-referral': { facts: Peer & { readonly packageId: string }; content: Pick<PackageContent, 'status' | 'needs'> };
  'foreign-claims': { facts: object; content: Pick<PackageContent, 'claims'> };
}

const LOGGED = { addedBy: ['identifier'], readers: CASEWORKERS_AND_MONITOR, isFinal: true } as const;

export const PACKAGE_KINDS: KindsOf<PackageRecords> = {
  'package-choice': { addedBy: PERSONS_SIDE, readers: CASEWORKERS, isFinal: true },
  // A package may hold claim details, which identifiers and counsellors do not read.
  package: { ...LOGGED, factsOnly: ['identifier', 'counsellor'] },
  'package-delivery': LOGGED,
  'package-outcome': LOGGED,
  'foreign-referral': { addedBy: [], readers: CASEWORKERS, isFinal: true },
  'foreign-claims': { addedBy: [], readers: ['representative', 'guardian'], isFinal: true },
};
