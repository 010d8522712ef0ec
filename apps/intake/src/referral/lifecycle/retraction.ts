import { closingOf, isOfKind, parentOf, recordsOf } from '../file/referral-file.js';
import type { Reader, ReferralFile, ReferralRecord } from '../file/referral-file.js';
import { unconfirmedCorrections } from '../identification/date-corrections.js';
import { RECORD_KINDS } from '../record/record-kinds.js';

function isOwn({ role, organisation }: ReferralRecord, file: ReferralFile, by: Reader): boolean {
  if (role === 'link') return by.roles.includes('identifier') && by.organisation === file.organisation;
  return organisation === by.organisation && by.roles.some((each) => each === role);
}

function hasDependants(record: ReferralRecord, file: ReferralFile): boolean {
  if (file.records.some((each) => parentOf(each) !== record.recordId && Object.values(each.facts).includes(record.recordId))) return true;
  if (record.kind === 'date-correction') return !unconfirmedCorrections(file).includes(record.recordId);
  if (!isOfKind(record, 'decision')) return false;
  const nextSteps = file.mechanism.description.steps.filter(({ after }) => after === record.facts.step).map(({ id }) => id);
  return recordsOf(file, 'decision').some(({ facts, position }) => position > record.position && nextSteps.includes(facts.step));
}

/**
 * Returns why this caller cannot retract a record, or null if they can. A retraction corrects a mistake, and the record stays in the
 * history.
 */
export function retractionBlocker(record: ReferralRecord, file: ReferralFile, by: Reader): string | null {
  if (RECORD_KINDS[record.kind].isFinal === true || record.position === 1)
    return 'This kind of record cannot be retracted. Add a newer one.';
  if (!file.records.includes(record)) return 'This record has already been retracted, or no longer counts.';
  if (record.joined !== undefined && (record.kind === 'form' || record.kind === 'join'))
    return 'This record belongs to an attached referral. Retract its attachment first.';
  if (!isOwn(record, file, by)) return 'Only the organisation and role that recorded it may retract it.';
  if ((closingOf(file) ?? record) !== record) return 'This referral is closed. Retract its closing first.';
  return hasDependants(record, file) ? 'Later records rest on this one. Retract those first.' : null;
}
