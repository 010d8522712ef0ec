import type {
  ADVICE_TOPICS,
  ClaimRoute,
  ClaimState,
  LEGAL_AID_STATUSES,
  OFFENCE_CATEGORIES,
  OFFENCE_REVIEWERS,
  OFFENCE_STATUSES,
  PROCEEDINGS_BODIES,
  PROCEEDINGS_STAGES,
  REMEDY_FINDINGS,
  WITNESS_PROTECTION_STATUSES,
} from '@safeguard/contracts';
import type { KindsOf, Reasons } from '../record/record-kind.js';

export type OffenceStatus = (typeof OFFENCE_STATUSES)[number];

/** A claim continues abroad only if all four arrangements are in place. */
export interface ArrangementsAbroad {
  readonly representative: boolean;
  readonly powerOfAttorney: boolean;
  readonly safeContact: boolean;
  readonly paymentRoute: boolean;
}

/** See `unitsOf`. */
interface Units {
  readonly decimals?: number;
}

interface Coded<Facts> {
  readonly facts: Facts;
  readonly content: object;
}

/** An offence or claim has the id of its first record. Days are `YYYY-MM-DD`, and amounts are in minor currency units. */
export interface JusticeRecords {
  'legal-aid': Coded<{ status: (typeof LEGAL_AID_STATUSES)[number] }>;
  'legal-advice': Coded<{
    advisedOn: string;
    language: string;
    topics: (typeof ADVICE_TOPICS)[number][];
    remedyFinding?: (typeof REMEDY_FINDINGS)[number];
  }>;
  proceedings: Coded<{
    stage: (typeof PROCEEDINGS_STAGES)[number];
    statementGiven?: boolean;
    presenceNeeded?: boolean;
    confirmedBy?: (typeof PROCEEDINGS_BODIES)[number];
    confirmedOn?: string;
  }>;
  'witness-protection': Coded<{ status: (typeof WITNESS_PROTECTION_STATUSES)[number]; countries: string[]; assessedOn?: string }>;
  offence: {
    facts: { category: (typeof OFFENCE_CATEGORIES)[number]; compelled: boolean; status: OffenceStatus };
    content: { description?: string | undefined };
  };
  'offence-status': Coded<{ offenceId: string; status: OffenceStatus }>;
  'non-punishment-review': {
    facts: { offenceId: string; by: (typeof OFFENCE_REVIEWERS)[number]; reviewedOn: string };
    content: { reasons: string };
  };
  claim: Coded<Units & { route: ClaimRoute; country: string; currency: string; limitationDate: string; amountClaimed?: number }>;
  'claim-details': Coded<Units & { claimId: string; limitationDate?: string; amountClaimed?: number }>;
  'claim-state': { facts: Units & { claimId: string; state: ClaimState; on: string; amount?: number | undefined }; content: Reasons };
  'claim-abroad': Coded<ArrangementsAbroad & { claimId: string }>;
  'claim-payment': Coded<Units & { claimId: string; amount: number; paidOn: string }>;
  'claim-check': Coded<{ claimId: string; wholeUnitIds: string[] }>;
}

const COUNSEL = ['representative', 'guardian'] as const;
const SHARED = { addedBy: COUNSEL, readers: [...COUNSEL, 'identifier'] } as const;
/** Identifiers, who decide on victim status, must not learn of offences or money. */
const PRIVILEGED = { addedBy: COUNSEL, readers: COUNSEL } as const;

export const JUSTICE_KINDS: KindsOf<JusticeRecords> = {
  'legal-aid': SHARED,
  'legal-advice': SHARED,
  proceedings: SHARED,
  'witness-protection': SHARED,
  offence: PRIVILEGED,
  'offence-status': PRIVILEGED,
  'non-punishment-review': PRIVILEGED,
  claim: PRIVILEGED,
  'claim-details': PRIVILEGED,
  'claim-state': PRIVILEGED,
  'claim-abroad': PRIVILEGED,
  'claim-payment': PRIVILEGED,
  'claim-check': PRIVILEGED,
};
