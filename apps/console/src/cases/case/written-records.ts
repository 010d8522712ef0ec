import type { PlannedReturn } from './planned-return.js';

/** Whether a record of this kind was written in the console, so that it has a text to fetch. */
export const hasWritten = ({ evidence }: Pick<PlannedReturn, 'evidence'>, kind: string): boolean =>
  evidence.some((record) => record.kind === kind && record.written);

/** Whether a later risk assessment or safety plan was written. Each new one is a whole new version of the last. */
export function isEarlierVersion({ evidence }: Pick<PlannedReturn, 'evidence'>, evidenceId: string): boolean {
  const record = evidence.find((each) => each.evidenceId === evidenceId);
  if (record?.written !== true || !['EV-01', 'EV-02'].includes(record.kind)) return false;
  return evidence.some(({ kind, written, revision }) => kind === record.kind && written && revision > record.revision);
}
