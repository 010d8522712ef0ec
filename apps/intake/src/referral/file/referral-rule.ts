import type { AlertCode } from '@safeguard/contracts';
import type { ReferralFile } from './referral-file.js';

export interface ReferralAlert {
  readonly code: AlertCode;
  /** Distinguishes alerts with the same code on one referral. At most 70 characters. */
  readonly subject: string;
  readonly dueAt?: Date;
  readonly reasons?: readonly string[];
}

/** An alert that is raised at `from`. It is cleared at `until`, or when its rule no longer lists it. */
export interface AlertCondition extends ReferralAlert {
  readonly from: Date;
  readonly until?: Date;
}

export interface RuleResult {
  readonly alerts?: readonly AlertCondition[];
  /** The codes of the conditions that prevent closing the referral. */
  readonly closingBlocks?: readonly string[];
  /** The times at which this result, or anything else derived from the referral, changes without a new record. */
  readonly changesAt?: readonly Date[];
  /** The keeper's open tasks. The earliest deadline determines the referral's place in the queue. */
  readonly work?: readonly { readonly dueFor: string; readonly dueAt: Date | null }[];
}

export type ReferralRule = (file: ReferralFile, now: Date) => RuleResult;
