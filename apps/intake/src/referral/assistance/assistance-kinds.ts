import type { HostSupportChanged, ServiceCode, Urgency } from '@safeguard/contracts';
import { CASEWORKERS } from '../record/record-kind.js';
import type { KindsOf, Reasons } from '../record/record-kind.js';

export interface AssistanceRecords {
  /** A request for assistance in the host country. The partner service uses the record's id as the request's `caseRef`. */
  assistance: {
    facts: {
      readonly from: string;
      readonly until: string;
      readonly services: readonly ServiceCode[];
      readonly urgent: boolean;
      readonly region: string | null;
      readonly excludedPlaces: readonly string[];
      readonly children: number;
      /** An emergency bed, which the referrer and identifiers may request too. */
      readonly isEmergency?: boolean;
    };
    content: { readonly callback?: string | undefined };
  };
  /** What the partner service reported. The highest version counts. */
  'assistance-state': { facts: Omit<HostSupportChanged, 'caseRef'> & { readonly assistanceId: string }; content: object };
  'assistance-end': { facts: { readonly assistanceId: string }; content: Reasons };
  /** Urgent needs that arose, or arose again, after the referral. */
  'urgent-need': { facts: { readonly needs: readonly Urgency[] }; content: Reasons };
  /** Help was given, or is no longer needed. */
  'urgent-help': { facts: { readonly needs: readonly Urgency[] }; content: Reasons };
}

export const ASSISTANCE_KINDS: KindsOf<AssistanceRecords> = {
  assistance: { addedBy: ['counsellor', 'identifier'], readers: CASEWORKERS, isFinal: true },
  'assistance-state': { addedBy: [], readers: CASEWORKERS, isFinal: true, afterClosing: true },
  'assistance-end': { addedBy: ['counsellor', 'identifier'], readers: CASEWORKERS, isFinal: true, afterClosing: true },
  'urgent-need': { addedBy: CASEWORKERS, readers: CASEWORKERS },
  'urgent-help': { addedBy: CASEWORKERS, readers: CASEWORKERS },
};
