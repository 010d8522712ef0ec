import type { HostSupportChanged, ServiceCode } from '@safeguard/contracts';
import { CASEWORKERS } from '../record/record-kind.js';
import type { KindsOf, Reasons } from '../record/record-kind.js';

export interface AssistanceRecords {
  /** A request in the host country. Its record id is the `caseRef` by which the partner service knows it. */
  assistance: {
    facts: {
      readonly from: string;
      readonly until: string;
      readonly services: readonly ServiceCode[];
      readonly urgent: boolean;
      readonly region: string | null;
      readonly excludedPlaces: readonly string[];
      readonly children: number;
    };
    content: object;
  };
  /** What the partner service reported. The highest version counts. */
  'assistance-state': { facts: Omit<HostSupportChanged, 'caseRef'> & { readonly assistanceId: string }; content: object };
  'assistance-end': { facts: { readonly assistanceId: string }; content: Reasons };
}

export const ASSISTANCE_KINDS: KindsOf<AssistanceRecords> = {
  assistance: { addedBy: ['counsellor'], readers: CASEWORKERS, isFinal: true },
  'assistance-state': { addedBy: [], readers: CASEWORKERS, isFinal: true, afterClosing: true },
  'assistance-end': { addedBy: ['counsellor'], readers: CASEWORKERS, isFinal: true, afterClosing: true },
};
