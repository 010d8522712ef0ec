import type { AlertCode } from '@safeguard/contracts';
import type { ReferralFile } from './referral-file.js';

export interface ReferralAlert {
  readonly code: AlertCode;
  /** Tells apart two alerts of one code and file. At most 70 characters. */
  readonly subject: string;
  readonly dueAt?: Date;
  readonly reasons?: readonly string[];
}

/** Raised at `from`. Cleared at `until`, or when its rule no longer lists it. */
export interface AlertCondition extends ReferralAlert {
  readonly from: Date;
  readonly until?: Date;
}

export interface RuleResult {
  readonly alerts?: readonly AlertCondition[];
  /** Codes of what keeps the file from closing. */
  readonly closingBlocks?: readonly string[];
  /** When the result, or anything else that follows from the file, changes by the passing of time. */
  readonly changesAt?: readonly Date[];
  /** What the keeper has to do. The earliest deadline places the file in the queue. */
  readonly work?: readonly { readonly dueFor: string; readonly dueAt: Date | null }[];
}

export type ReferralRule = (file: ReferralFile, now: Date) => RuleResult;
