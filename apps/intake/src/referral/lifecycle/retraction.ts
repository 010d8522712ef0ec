import type { ReferralRole } from '@safeguard/contracts';
import { closingOf, isOfKind, recordsOf } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { RECORD_KINDS } from '../record/record-kinds.js';

export interface Retractor {
  readonly organisation: string;
  readonly roles: readonly ReferralRole[];
}

function isOwn({ role, organisation }: ReferralRecord, file: ReferralFile, by: Retractor): boolean {
  if (role === 'link') return by.roles.includes('identifier') && by.organisation === file.organisation;
  return organisation === by.organisation && by.roles.some((each) => each === role);
}

function hasDependants(record: ReferralRecord, file: ReferralFile): boolean {
  if (file.records.some(({ facts }) => Object.values(facts).includes(record.recordId))) return true;
  if (!isOfKind(record, 'decision')) return false;
  const nextSteps = file.mechanism.description.steps.filter(({ after }) => after === record.facts.step).map(({ id }) => id);
  return recordsOf(file, 'decision').some(({ facts, position }) => position > record.position && nextSteps.includes(facts.step));
}

/** Why a record cannot be retracted by this caller, or null. A retraction corrects a mistake; the record stays in the history. */
export function retractionObstacle(record: ReferralRecord, file: ReferralFile, by: Retractor): string | null {
  if (RECORD_KINDS[record.kind].isFinal === true || record.position === 1)
    return 'This kind of record cannot be retracted. Add a newer one.';
  if (!file.records.includes(record)) return 'This record has already been retracted.';
  if (!isOwn(record, file, by)) return 'Only the organisation and role that recorded it may retract it.';
  if ((closingOf(file) ?? record) !== record) return 'This referral is closed. Retract its closing first.';
  return hasDependants(record, file) ? 'Later records rest on this one. Retract those first.' : null;
}
