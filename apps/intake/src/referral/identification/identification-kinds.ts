import type { DisqualificationGround } from '@safeguard/contracts';
import { CASEWORKERS, CASEWORKERS_AND_MONITOR, PERSONS_SIDE } from '../record/record-kind.js';
import type { KindRules, KindsOf, Reasons } from '../record/record-kind.js';

/** Marks a record that was entered late. The flag is stored with the record, so that records from before this rule keep their effect. */
export interface LateEntry {
  readonly enteredLater?: true | undefined;
}

export const OUTCOMES = ['positive', 'negative'] as const;
export const VOTES = ['for', 'against', 'abstain'] as const;
export const CHALLENGE_TYPES = ['review', 'court'] as const;
/** `allowed` sets the refusal aside, and its step is decided again. */
export const CHALLENGE_OUTCOMES = ['allowed', 'dismissed', 'withdrawn'] as const;

export type Outcome = (typeof OUTCOMES)[number];
export type Vote = (typeof VOTES)[number];

export interface Position {
  readonly member: string;
  readonly vote: Vote;
  readonly reasons?: string;
}

/** How a body's decision or opinion was recorded. `paper` means that the keeper entered it for a body without accounts. */
export type Source = 'account' | 'paper' | 'link' | 'silence';

export interface AnswerFacts extends LateEntry {
  readonly body: string;
  readonly source: Source;
  /** The vote counts, if the body is a panel. */
  readonly votes?: Readonly<Record<Vote, number>> | undefined;
  readonly linkId?: string | undefined;
}

export interface AnswerContent extends Reasons {
  readonly positions?: readonly Position[] | undefined;
  readonly document?: string | undefined;
  readonly signedBy?: string | undefined;
}

type StepAnswer = AnswerFacts & { readonly step: string; readonly outcome: Outcome };

export interface IdentificationRecords {
  decision: { facts: StepAnswer; content: AnswerContent };
  opinion: { facts: StepAnswer; content: AnswerContent };
  /** A link by which a body without accounts gives one decision or opinion. */
  'answer-link': {
    facts: { readonly step: string; readonly body: string; readonly asks: 'decision' | 'opinion'; readonly validUntil: string };
    content: { readonly subject: string };
  };
  /** Records when the person was notified of a decision or of a dismissed review. */
  notification: { facts: LateEntry & { readonly recordId: string; readonly notifiedOn: string }; content: object };
  challenge: { facts: { readonly type: (typeof CHALLENGE_TYPES)[number]; readonly decisionId: string }; content: Reasons };
  'challenge-outcome': {
    facts: Partial<AnswerFacts> & { readonly challengeId: string; readonly outcome: (typeof CHALLENGE_OUTCOMES)[number] };
    content: AnswerContent;
  };
  /** Restarts identification on new facts. With `step`, only that step is decided again. */
  reopening: { facts: { readonly step?: string | undefined }; content: Reasons };
  /** Corrects either the date of the form `recordId`, or the last day of an extension or of a departure period. */
  'date-correction': {
    facts: { readonly recordId?: string; readonly referredAt?: string; readonly through?: string };
    content: Reasons;
  };
  /** A second identifier has checked the dates of late entries or date corrections. */
  'date-confirmation': { facts: { readonly recordIds: readonly string[] }; content: Reasons };
  /** Grants or extends the reflection period. */
  reflection: { facts: { readonly through: string }; content: Reasons };
  'reflection-waiver': { facts: object; content: Reasons };
  /** The keeper will complete the identification even if the person leaves the country. */
  undertaking: { facts: object; content: Reasons };
  /** National law withdraws the protection that a decision gave. Status, reflection period and safeguards do not change. */
  disqualification: { facts: { readonly ground: DisqualificationGround; readonly decisionId: string }; content: Reasons };
  /** Whether the person has given a statement to investigators. */
  cooperation: { facts: { readonly given: boolean }; content: Reasons };
}

const BY_IDENTIFIER: KindRules = { addedBy: ['identifier'], readers: CASEWORKERS_AND_MONITOR, factsOnly: ['counsellor'] };

export const IDENTIFICATION_KINDS: KindsOf<IdentificationRecords> = {
  decision: BY_IDENTIFIER,
  opinion: BY_IDENTIFIER,
  'answer-link': { addedBy: ['identifier'], readers: ['identifier', 'representative', 'guardian'] },
  notification: { addedBy: CASEWORKERS, readers: CASEWORKERS_AND_MONITOR },
  challenge: { addedBy: PERSONS_SIDE, readers: CASEWORKERS_AND_MONITOR, afterClosing: true },
  'challenge-outcome': { ...BY_IDENTIFIER, addedBy: CASEWORKERS },
  reopening: { ...BY_IDENTIFIER, isFinal: true, afterClosing: true },
  'date-correction': BY_IDENTIFIER,
  'date-confirmation': BY_IDENTIFIER,
  reflection: { ...BY_IDENTIFIER, isFinal: true },
  'reflection-waiver': { addedBy: ['counsellor'], readers: CASEWORKERS_AND_MONITOR },
  undertaking: BY_IDENTIFIER,
  disqualification: BY_IDENTIFIER,
  cooperation: { addedBy: ['identifier', 'representative', 'guardian'], readers: ['identifier', 'representative', 'guardian'] },
};
