import { isUrgent, replaces } from '../record/replacing-kinds.js';
import { isOfKind, mayRead } from './referral-file.js';
import type { Reader, ReferralFile, ReferralRecord } from './referral-file.js';

const readBy = ({ history }: ReferralFile, reader: Reader): ReferralRecord[] =>
  history.filter((record) => record.joined === undefined && mayRead(record, reader));

/**
 * Returns the revision number for a reader. Counts only the records that the reader may see, so that the number does not reveal hidden
 * records.
 */
export const revisionFor = (file: ReferralFile, reader: Reader): number => Math.max(1, readBy(file, reader).length);

/** Whether a new record would replace something that changed after the revision which its author read. */
export function overwritesUnseen(record: ReferralRecord, file: ReferralFile, reader: Reader, revision: number): boolean {
  if (isUrgent(record)) return false;
  if (revision > revisionFor(file, reader)) return true;
  const changed = readBy(file, reader)
    .slice(revision)
    .flatMap((each) => (isOfKind(each, 'retraction') ? file.history.filter(({ recordId }) => recordId === each.facts.recordId) : [each]));
  // A decision rests on the whole file.
  if (record.kind === 'decision' || record.kind === 'challenge-outcome') return changed.length > 0;
  // A join can change any value.
  return changed.some((each) => replaces(record, each.kind === 'join' ? record : each));
}

/** Whether a new record would replace a record by another account. A record that the author has already replaced before counts as seen. */
export function overwritesAnother(record: ReferralRecord, file: ReferralFile, reader: Reader): boolean {
  if (isUrgent(record)) return false;
  const readable = file.records.filter((each) => each.kind === record.kind && mayRead(each, reader));
  const isOwn = ({ recordedBy }: ReferralRecord): boolean => recordedBy === record.recordedBy;
  return readable.some(
    (earlier, index) =>
      !isOwn(earlier) && replaces(record, earlier) && !readable.slice(index + 1).some((later) => isOwn(later) && replaces(later, earlier)),
  );
}
