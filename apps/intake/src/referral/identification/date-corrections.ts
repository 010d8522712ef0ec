import { wasKnownTo } from '../file/joined-files.js';
import { isOfKind, recordsOf, withHistory } from '../file/referral-file.js';
import type { ReferralFile, ReferralRecord } from '../file/referral-file.js';

/* A corrected date can shorten a protective period or postpone a deadline, so it counts only after a second identifier confirms it. */

type Correction = ReferralRecord<'date-correction'>;

const isConfirmed = (file: ReferralFile, { recordId }: Correction): boolean =>
  recordsOf(file, 'date-confirmation').some(({ facts }) => facts.recordIds.includes(recordId));

const confirmedCorrections = (file: ReferralFile): Correction[] =>
  recordsOf(file, 'date-correction').filter((correction) => isConfirmed(file, correction));

export const unconfirmedCorrections = (file: ReferralFile): string[] =>
  recordsOf(file, 'date-correction').flatMap((correction) => (isConfirmed(file, correction) ? [] : [correction.recordId]));

/** Whether two identifiers have agreed on the date of this form. */
export const hasCorrectedDate = (file: ReferralFile, form: ReferralRecord): boolean =>
  confirmedCorrections(file).some(({ facts }) => facts.recordId === form.recordId);

/** Returns the last day of the period that a record started or extended. A correction limits the periods that its author could see. */
export const correctedLastDay = (file: ReferralFile, record: ReferralRecord, lastDay: string): string =>
  confirmedCorrections(file)
    .filter((correction) => wasKnownTo(correction, record, file))
    .reduce((day, { facts: { through = day } }) => (through < day ? through : day), lastDay);

/** Returns the referral with the corrected dates on its forms. The encounter moves with a form that is dated before it. */
export function withCorrectedDates(file: ReferralFile): ReferralFile {
  if (!file.history.some(({ kind }) => kind === 'date-correction')) return file;
  const corrections = confirmedCorrections(file);
  const corrected = (record: ReferralRecord): ReferralRecord => {
    const { referredAt } = corrections.findLast(({ facts }) => facts.recordId === record.recordId)?.facts ?? {};
    if (referredAt === undefined || !isOfKind(record, 'form')) return record;
    const encounteredAt = referredAt < record.facts.encounteredAt ? referredAt : record.facts.encounteredAt;
    return { ...record, happenedAt: new Date(referredAt), facts: { ...record.facts, encounteredAt } };
  };
  const history = file.history.map(corrected);
  const referredAt = history[0]?.happenedAt ?? file.referredAt;
  return withHistory({ ...file, referredAt, identifiedFrom: file.identifiedFrom && corrected(file.identifiedFrom) }, history);
}
