import { recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import type { OffenceStatus } from './justice-records.js';

export interface Offence {
  readonly record: ReferralRecord<'offence'>;
  readonly compelled: boolean;
  readonly status: OffenceStatus;
  /** A charge or penalty is still in force. */
  readonly isPunished: boolean;
  /** The latest non-punishment review. */
  readonly review: ReferralRecord<'non-punishment-review'> | undefined;
}

/** Returns the offences of which the person is accused, with their current status. */
export function offencesOf(file: ReferralFile): Offence[] {
  return recordsOf(file, 'offence').map((record) => {
    const isOwn = ({ facts }: { readonly facts: { readonly offenceId: string } }): boolean => facts.offenceId === record.recordId;
    const { status } = (recordsOf(file, 'offence-status').findLast(isOwn) ?? record).facts;
    return {
      record,
      compelled: record.facts.compelled,
      status,
      isPunished: ['charged', 'convicted', 'fined'].includes(status),
      review: recordsOf(file, 'non-punishment-review').findLast(isOwn),
    };
  });
}
