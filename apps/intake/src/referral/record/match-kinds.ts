import type { ReturnEvent } from '@safeguard/contracts';
import type { KindsOf, Reasons } from './record-kind.js';

export interface MatchRecords {
  /** An identifier's finding on a match with a return. It does not name the return, which may be erased before the referral. */
  'match-answer': {
    facts: { readonly matchId: string; readonly answer: 'named' | 'same' | 'different' | 'retracted' };
    content: Reasons;
  };
  /** What happened to a linked return. */
  'return-event': {
    facts: { readonly matchId: string; readonly returnEvent: ReturnEvent; readonly travelDate?: string | undefined };
    content: object;
  };
}

export const MATCH_KINDS: KindsOf<MatchRecords> = {
  'match-answer': { addedBy: ['identifier'], readers: ['identifier', 'representative', 'guardian', 'monitor'], isFinal: true },
  'return-event': { addedBy: [], readers: ['identifier', 'representative', 'guardian', 'monitor'], isFinal: true, afterClosing: true },
};
