import type { FiledBy, Filing } from './filing.js';

export type Filer = Pick<FiledBy, 'whose' | 'userId' | 'channel'>;

/** A file as it is on one case, with who put it there. */
export interface FileThere extends Filer {
  readonly returnId: string;
  readonly isReport: boolean;
  readonly evidenceIds: readonly string[];
}

/** Officers file on their own cases only, so this holds after a handover too. */
const isAuthority = ({ whose, channel }: Filer): boolean => channel !== 'link' && ['officer', 'senior-officer'].includes(whose);

/** By account and not by organisation: the authority may let anybody in as a colleague of the lawyer. */
export const isOwnFile = (filer: Filer, by: Filer): boolean => (isAuthority(filer) ? isAuthority(by) : filer.userId === by.userId);

/**
 * Its records say whose a file is and whether it is shown, and a report is destroyed early: that is for its filer to decide. The authority
 * may add to the records that the filer chose: taking those additions back hides nothing.
 */
export function mayRefile(there: FileThere, wanted: Pick<Filing, 'isReport' | 'evidenceIds'>, by: Filer): boolean {
  if (isOwnFile(there, by)) return true;
  if (wanted.isReport && !there.isReport) return false;
  return wanted.evidenceIds.every((id) => there.evidenceIds.includes(id)) || (isAuthority(by) && there.evidenceIds.length > 0);
}
