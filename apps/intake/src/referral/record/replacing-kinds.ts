import type { ReferralRecord } from '../file/referral-file.js';
import type { FactsOf, RecordKind } from './record-kinds.js';

interface Replacing<Kind extends RecordKind> {
  /** Whether a later record is about the same matter as an earlier record of its kind. Defaults to true. */
  readonly covers?: (later: ReferralRecord<Kind>, earlier: ReferralRecord<Kind>) => boolean;
  /**
   * Ranks how protective a record is. When two referrals are joined, the record with the higher rank counts, or the later record in a tie.
   */
  readonly protection?: (facts: FactsOf<Kind>) => number;
  /** An urgent record is accepted even if its author has not seen what it replaces. */
  readonly isUrgent?: (facts: FactsOf<Kind>) => boolean;
}

const rising = <Value extends string>(value: Value, ...order: readonly Value[]): number => order.indexOf(value);

const sameClaim = (later: { readonly facts: { readonly claimId: string } }, earlier: typeof later): boolean =>
  later.facts.claimId === earlier.facts.claimId;

/** Returns the fields that a correction changes. Its only encrypted content is the identity. */
const correctedBy = ({ facts, sealed }: ReferralRecord<'details'>): string[] => [
  ...Object.keys(facts).filter((name) => name !== 'removed'),
  ...(sealed === null ? [] : ['identity']),
];

/** The kinds of which only the latest record counts. Records of every other kind accumulate, so they never conflict. */
const REPLACING_KINDS: { readonly [Kind in RecordKind]?: Replacing<Kind> } = {
  details: { covers: (later, earlier) => correctedBy(later).some((field) => correctedBy(earlier).includes(field)) },
  consent: {
    covers: ({ facts: { code, recipient } }, { facts }) => code === facts.code && (recipient ?? facts.recipient) === facts.recipient,
    protection: ({ given }) => Number(!given),
    isUrgent: ({ given }) => !given,
  },
  age: {},
  capacity: { protection: ({ isAble }) => Number(!isAble) },
  guardian: {},
  asylum: { protection: ({ status }) => rising(status, 'none', 'refused', 'wish', 'claimed', 'appeal', 'granted') },
  permit: { protection: ({ event }) => rising(event, 'ended', 'refused', 'granted', 'requested') },
  whereabouts: { protection: ({ isMissing }) => Number(isMissing), isUrgent: ({ isMissing }) => isMissing },
  cooperation: { protection: ({ given }) => Number(given) },
  'legal-aid': { protection: ({ status }) => rising(status, 'refused', 'requested', 'granted') },
  proceedings: {
    protection: ({ presenceNeeded, statementGiven }) => 2 * Number(presenceNeeded === true) + Number(statementGiven === true),
  },
  'witness-protection': { protection: ({ status }) => rising(status, 'not-needed', 'in-place', 'needed') },
  'offence-status': { covers: (later, earlier) => later.facts.offenceId === earlier.facts.offenceId },
  'claim-details': { covers: sameClaim },
  'claim-state': { covers: sameClaim },
  'claim-abroad': { covers: sameClaim },
  'package-choice': {
    covers: (later, earlier) => later.facts.recipient === earlier.facts.recipient,
    protection: ({ parts }) => -parts.length,
  },
};

const rulesOf = ({ kind }: ReferralRecord): Replacing<RecordKind> | undefined => REPLACING_KINDS[kind] as Replacing<RecordKind> | undefined;

export function replaces(later: ReferralRecord, earlier: ReferralRecord): boolean {
  const rules = later.kind === earlier.kind ? rulesOf(later) : undefined;
  return rules !== undefined && (rules.covers?.(later, earlier) ?? true);
}

export const protectionOf = (record: ReferralRecord): number => rulesOf(record)?.protection?.(record.facts) ?? 0;

export const isUrgent = (record: ReferralRecord): boolean => rulesOf(record)?.isUrgent?.(record.facts) === true;
