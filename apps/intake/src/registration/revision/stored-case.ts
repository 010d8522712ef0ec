import type { CodedPerson, ServiceCode, TravelWindow } from '@safeguard/contracts';
import type { Doubt } from '../evidence/consent-doubts.js';
import type { StoredEvidence } from '../evidence/evidence-on-file.js';
import type { NewDanger, WithFactHistory } from '../evidence/new-risks.js';
import type { FilledContent } from '../referral-fill/filled.js';

/** The current revision as it is stored, with the encrypted parts still encrypted. */
export interface StoredCase extends WithFactHistory {
  readonly persons: readonly CodedPerson[];
  readonly travelWindow: TravelWindow | null;
  readonly addedServices: readonly ServiceCode[];
  readonly excludedPlaces: readonly string[];
  /** The day on which the person's first case was submitted. */
  readonly submittedOn: string;
  readonly evidence: readonly StoredEvidence[];
  readonly evidenceEnds: Readonly<Record<string, string | null>>;
  readonly newDangers: readonly NewDanger[];
  readonly doubts: readonly Doubt[];
  readonly disclosedBefore: boolean;
  readonly filled?: FilledContent;
  /** Whether the case has encrypted data that is not erased. */
  readonly isSealed: boolean;
  readonly identities: readonly {
    readonly personRef: string;
    readonly sealed: Buffer;
    readonly firstNames: Buffer | null;
    readonly firstBirthDate: Buffer | null;
    readonly formerNumbers: Buffer | null;
  }[];
  readonly disclosure: { readonly revision: number; readonly sealed: Buffer } | null;
}
