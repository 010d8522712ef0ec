import type { FiledBy, Filing } from './filing.js';

export type Filer = Pick<FiledBy, 'whose' | 'userId' | 'channel'>;

/** A file as filed on one case, with its filer. */
export interface ExistingFiling extends Filer {
  readonly returnId: string;
  readonly isReport: boolean;
  readonly evidenceIds: readonly string[];
}

/**
 * Whether an officer of the authority filed the file. Officers file only on their own authority's cases, so the result is still correct
 * after a transfer.
 */
const isAuthority = ({ whose, channel }: Filer): boolean => channel !== 'link' && ['officer', 'senior-officer'].includes(whose);

/** Compares accounts, not organisations, because the authority could invite anybody as the lawyer's colleague. */
export const isOwnFile = (filer: Filer, by: Filer): boolean => (isAuthority(filer) ? isAuthority(by) : filer.userId === by.userId);

/**
 * Only the filer decides which records a file supports and whether it is a health report. The records determine whom the file concerns and
 * whether it is shown, and a health report is destroyed early. The authority may link further records, because retracting those records
 * hides nothing.
 */
export function mayRefile(existing: ExistingFiling, wanted: Pick<Filing, 'isReport' | 'evidenceIds'>, by: Filer): boolean {
  if (isOwnFile(existing, by)) return true;
  if (wanted.isReport && !existing.isReport) return false;
  return wanted.evidenceIds.every((id) => existing.evidenceIds.includes(id)) || (isAuthority(by) && existing.evidenceIds.length > 0);
}
