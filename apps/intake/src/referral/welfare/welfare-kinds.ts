import type { AgeGroup } from '@safeguard/contracts';
import { CASEWORKERS, CASEWORKERS_AND_MONITOR } from '../record/record-kind.js';
import type { KindsOf, Reasons } from '../record/record-kind.js';

export const ASYLUM_STATUSES = ['none', 'wish', 'claimed', 'appeal', 'granted', 'refused'] as const;
export const PERMIT_EVENTS = ['requested', 'granted', 'refused', 'ended'] as const;
export const APPOINTING_BODIES = ['court', 'child-protection-authority'] as const;
export const CONFERENCE_ROLES = [
  ...['identifier', 'counsellor', 'representative', 'guardian', 'police', 'prosecutor', 'immigration', 'social-services'],
  ...['child-protection', 'health', 'ngo', 'interpreter', 'other'],
] as const;
export type ConferenceRole = (typeof CONFERENCE_ROLES)[number];

export interface WelfareRecords {
  age: { facts: { readonly ageGroup: AgeGroup }; content: Reasons };
  /** The assessment (EV-32) of an adult who was referred as unable to decide. */
  capacity: { facts: { readonly isAble: boolean; readonly assessedOn: string }; content: Reasons };
  guardian: {
    facts: { readonly appointedOn: string; readonly appointedBy: (typeof APPOINTING_BODIES)[number] };
    content: { readonly name: string; readonly document?: string | undefined };
  };
  asylum: { facts: { readonly status: (typeof ASYLUM_STATUSES)[number] }; content: Reasons };
  permit: { facts: { readonly event: (typeof PERMIT_EVENTS)[number]; readonly validUntil?: string | undefined }; content: Reasons };
  conference: {
    facts: {
      readonly participants: readonly ConferenceRole[];
      readonly personHeard: boolean;
      readonly representativeHeard: boolean;
      readonly hasDissent: boolean;
      /** The return that it discussed. */
      readonly caseRef?: string | undefined;
    };
    content: {
      readonly conclusion: string;
      readonly positions: readonly { readonly role: ConferenceRole; readonly position: string; readonly dissents?: boolean }[];
      readonly tasks: readonly { readonly task: string; readonly owner: ConferenceRole; readonly dueOn: string }[];
    };
  };
  whereabouts: { facts: { readonly isMissing: boolean }; content: Reasons };
}

const NOT_COUNSELLOR = ['identifier', 'representative', 'guardian'] as const;

export const WELFARE_KINDS: KindsOf<WelfareRecords> = {
  age: { addedBy: CASEWORKERS, readers: CASEWORKERS_AND_MONITOR },
  capacity: { addedBy: CASEWORKERS, readers: CASEWORKERS, factsOnly: ['counsellor'] },
  guardian: { addedBy: NOT_COUNSELLOR, readers: CASEWORKERS_AND_MONITOR },
  asylum: { addedBy: CASEWORKERS, readers: CASEWORKERS },
  permit: { addedBy: NOT_COUNSELLOR, readers: CASEWORKERS_AND_MONITOR },
  // This record counts as case-conference minutes (EV-31), which only the mechanism's lead issues.
  conference: { addedBy: ['identifier'], readers: CASEWORKERS_AND_MONITOR, factsOnly: ['counsellor'] },
  whereabouts: { addedBy: CASEWORKERS, readers: CASEWORKERS_AND_MONITOR },
};
