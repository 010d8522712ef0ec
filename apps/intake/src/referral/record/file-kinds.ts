import type {
  AgeGroup,
  FACTS,
  ReferralConsentAnswer,
  ReferralConsentCode,
  ReferralExploitationType,
  ScreeningAnswers,
  ScreeningResult,
  Urgency,
} from '@safeguard/contracts';
import type { Identity } from '../../vault/identity-vault/encrypted-values.js';
import type { IdentityEdit } from '../file/identity-entries.js';
import { CASEWORKERS, CASEWORKERS_AND_MONITOR } from './record-kind.js';
import type { KindsOf, PartOf, Reasons } from './record-kind.js';

export const TRAFFICKING_STAGES = ['recruitment', 'transit', 'exploitation'] as const;

/** What the form says about the person. Null and an empty list mean unknown. */
export interface PersonDetails {
  readonly gender: (typeof FACTS.gender.values)[number] | null;
  readonly nationalities: readonly string[];
  readonly language: string | null;
  readonly interpreterNeeded: boolean | null;
  readonly exploitationTypes: readonly ReferralExploitationType[];
  readonly places: readonly { readonly country: string; readonly region?: string; readonly stage: (typeof TRAFFICKING_STAGES)[number] }[];
  readonly dependants: number | null;
  /** Here an empty list means that nothing is urgent. */
  readonly urgency: readonly Urgency[] | null;
  readonly screening: ScreeningAnswers;
}

/** The changed values. A list or the screening holds only its new entries. */
export interface DetailsCorrection extends Partial<PersonDetails> {
  /** Missing from the corrections of release 0.3.0 and earlier, whose values replace the earlier ones whole. */
  readonly removed?: Partial<PersonDetails>;
}

export interface FormFacts extends PersonDetails {
  readonly encounteredAt: string;
  readonly ageGroup: AgeGroup;
  readonly consent: ReferralConsentAnswer;
  readonly rights: { readonly sheetVersion: string; readonly language: string; readonly understood: boolean } | null;
  readonly screeningResult: ScreeningResult;
  /**
   * Whether a person who cannot consent independently wishes to share data with the return. An adult's choice is stored as a consent record
   * instead.
   */
  readonly shareWithReturn?: boolean | undefined;
}

export interface FileRecords {
  /** The first form opened the referral. Later ones come from joined or attached referrals. */
  form: {
    facts: FormFacts;
    content: {
      readonly identity?: Identity | undefined;
      readonly summary?: string | undefined;
      readonly unableReasons?: string | undefined;
    };
  };
  /** Corrects or completes the form. The identity holds only the new values. */
  details: { facts: DetailsCorrection; content: { readonly identity?: Identity | undefined; readonly secret?: IdentityEdit } };
  consent: {
    facts: { readonly code: ReferralConsentCode; readonly given: boolean; readonly recipient?: string | undefined };
    content: Reasons;
  };
  /** Access was granted or revoked. */
  access: { facts: { readonly userId: string; readonly role: string; readonly granted: boolean } & PartOf; content: Reasons };
  retraction: { facts: { readonly recordId: string }; content: Reasons };
  closing: { facts: { readonly attachedTo?: string; readonly isJoined?: true }; content: Reasons };
  /** Makes the records of another referral of the same person count in this one. */
  join: {
    facts: {
      readonly referralId: string;
      /** Whether the other referral's identification protects the person more, and therefore continues after the join. */
      readonly leads: boolean;
      /** The less protective records, which no longer count. An entry with `byId` counts again if the record `byId` is retracted. */
      readonly outweighed: readonly { readonly recordId: string; readonly byId?: string }[];
    };
    content: Reasons;
  };
  'erasure-request': { facts: object; content: Reasons };
}

export const FILE_KINDS: KindsOf<FileRecords> = {
  form: { addedBy: ['identifier'], readers: CASEWORKERS },
  details: { addedBy: CASEWORKERS, readers: CASEWORKERS },
  // Consent records cannot be retracted, because retracting a withdrawal would restore consent that the person has not given again.
  consent: { addedBy: CASEWORKERS, readers: CASEWORKERS_AND_MONITOR, isFinal: true, afterClosing: true },
  access: { addedBy: ['identifier'], readers: CASEWORKERS, isFinal: true, afterClosing: true },
  // A retraction has the same readers as the record that it retracts.
  retraction: { addedBy: CASEWORKERS, readers: [], isFinal: true, afterClosing: true },
  closing: { addedBy: ['identifier'], readers: CASEWORKERS_AND_MONITOR },
  join: { addedBy: ['identifier'], readers: CASEWORKERS_AND_MONITOR },
  'erasure-request': { addedBy: ['dpo'], readers: ['identifier'], isFinal: true, afterClosing: true },
};
