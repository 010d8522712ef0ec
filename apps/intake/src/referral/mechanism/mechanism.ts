import type { FACTS, OrganisationCalendar, ReferrerKind } from '@safeguard/contracts';
import type { Duration, VaryingDuration } from './duration.js';

/** What `after` and `reflection.from` name instead of a step. */
export const REFERRAL = 'referral';

export interface Body {
  readonly title?: string;
  readonly kind: (typeof FACTS.identifyingBody.values)[number];
  /** A body with members is a panel. */
  readonly members?: number;
  readonly quorum?: number;
}

export interface Step {
  readonly id: string;
  readonly title?: string;
  readonly by: readonly string[];
  readonly after: string;
  readonly within?: VaryingDuration;
  readonly notBefore?: VaryingDuration;
  readonly gives?: 'reasonable-grounds' | 'confirmed';
  readonly consults?: readonly string[];
  readonly needsCooperation?: boolean;
  readonly permit?: VaryingDuration;
  readonly onSilence?: 'grant';
}

/** The content of a mechanism file (docs/operations/mechanisms.md). Referrals store it, so add fields and never rename one. */
export interface Mechanism {
  readonly title?: string;
  readonly state: string;
  readonly timeZone: string;
  readonly keeper: string;
  readonly bodies: Readonly<Record<string, Body>>;
  readonly referrers: readonly ReferrerKind[];
  readonly steps: readonly Step[];
  readonly reflection: { readonly from: string; readonly minimum: VaryingDuration; readonly until?: string };
  readonly review?: { readonly by?: string; readonly within?: VaryingDuration };
  readonly remedies?: readonly { readonly route: 'criminal' | 'civil' | 'labour' | 'state-fund' | 'assets'; readonly limit?: Duration }[];
  readonly checklist?: Readonly<Record<string, { readonly answer: 'yes' | 'partly' | 'no' | 'unknown'; readonly source?: string }>>;
  /** Paths of the values that nobody checked against a legal text, such as `steps.final.within`. */
  readonly unverified?: readonly string[];
  readonly sources?: readonly string[];
}

/** A mechanism as one installation runs it. */
export interface BoundMechanism {
  readonly id: string;
  readonly title: string;
  readonly digest: string;
  readonly description: Mechanism;
  /** The organisation that owns the files. */
  readonly keeper: string;
  /** By body. A body that is missing has no accounts. */
  readonly organisations: ReadonlyMap<string, string>;
  readonly calendar: OrganisationCalendar;
}

export const reviewOf = ({ review, keeper }: Mechanism): { readonly by: string; readonly within: VaryingDuration } => ({
  by: review?.by ?? keeper,
  within: review?.within ?? '30d',
});

/** A majority of the members, unless the file says otherwise. */
export const quorumOf = ({ members, quorum }: Body): number | null =>
  members === undefined ? null : (quorum ?? Math.floor(members / 2) + 1);
