import type { Caller } from '@safeguard/identity';
import { Problem } from '@safeguard/platform';
import { mayRead } from '../file/referral-file.js';
import type { ReferralFile } from '../file/referral-file.js';
import type { ReferralAct } from '../file/referral-files.service.js';
import { retractionBlocker } from './retraction.js';

export function refuseUnlessKeeper(file: ReferralFile, caller: Caller): void {
  if (file.organisation !== caller.organisation)
    throw new Problem('forbidden', 403, 'Only the organisation that keeps the file may do this.');
}

/** Throws `not-found` (404) or `not-retractable` (409). */
export function retractIn({ file, roles, add }: ReferralAct, { organisation }: Caller, recordId: string, reasons: string): void {
  const reader = { organisation, roles };
  const record = file.history.find((each) => each.recordId === recordId && mayRead(each, reader));
  if (record === undefined) throw new Problem('not-found', 404, 'This referral has no such record.');
  const obstacle = retractionBlocker(record, file, reader);
  if (obstacle !== null) throw new Problem('not-retractable', 409, obstacle);
  add('retraction', { recordId }, { reasons });
}
