import { isAboutPrincipal } from './principal-evidence.js';
import type { WithPersons, IssuedRecord } from './principal-evidence.js';

export const guardianRemovalsIn = (records: readonly IssuedRecord[], file: WithPersons): IssuedRecord[] =>
  records.filter((record) => record.kind === 'EV-19' && record.outcome === 'adverse' && isAboutPrincipal(record, file));

/**
 * Returns the favourable records that a guardian issued up to an adverse finding on the appointment (EV-19). The guardian may have been the
 * danger, and no other user can retract these records.
 */
export function evidenceFromRemovedGuardian<P extends IssuedRecord>(records: readonly P[], file: WithPersons): P[] {
  const aboutPrincipal = records.filter((record) => isAboutPrincipal(record, file));
  const removals = guardianRemovalsIn(records, file);
  const guardianRecords = aboutPrincipal.filter(({ issuerRole, outcome }) => issuerRole === 'guardian' && outcome === 'favourable');
  return guardianRecords.filter((record) => removals.some((removal) => record.validFrom <= removal.validFrom));
}
