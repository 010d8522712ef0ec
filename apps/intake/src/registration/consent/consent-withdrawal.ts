import type { EvidenceInput } from '../evidence/read-evidence.js';
import { usualEnd } from '../../person/facts/evidence-in-force.js';
import { isAboutPrincipal } from '../evidence/principal-evidence.js';
import type { CaseFile } from '../revision/next-revision.js';
import type { ReturnPatch } from '../revision/read-patch.js';

/**
 * Records a withdrawal of consent as an adverse finding (EV-12). Anything signed up to that day no longer counts, and only a later consent
 * answers it.
 * @param day the day of the withdrawal, as `YYYY-MM-DD`
 * @param persons those who withdrew; empty means everybody
 */
const withdrawalFinding = (day: string, persons: readonly string[]): EvidenceInput => ({
  kind: 'EV-12',
  outcome: 'adverse',
  basis: 'stated',
  issuerRole: 'person',
  validFrom: day,
  validUntil: usualEnd('EV-12', day),
  ...(persons.length === 0 ? {} : { persons }),
});

/** Adds an adverse finding for withdrawn or refused consent, however it was stated, so that no earlier record can restore the consent. */
export function withWithdrawalFinding(patch: ReturnPatch, { facts, persons }: CaseFile, today: string): ReturnPatch {
  const { consentStatus } = patch.facts;
  const isStated = (consentStatus === 'withdrawn' || consentStatus === 'refused') && facts.consentStatus !== consentStatus;
  const principal = persons.flatMap(({ role, personRef }) => (role === 'principal' ? [personRef] : []));
  const hasFinding = patch.evidence.some(
    (record) =>
      record.kind === 'EV-12' && record.outcome === 'adverse' && record.validFrom === today && isAboutPrincipal(record, { persons }),
  );
  const withdrawal = patch.consentTakenBack ?? (isStated && !hasFinding ? { saidOn: today, persons: principal } : undefined);
  if (withdrawal === undefined) return patch;
  const travelling = withdrawal.persons.filter((each) => persons.some(({ personRef }) => personRef === each));
  // A statement by a person who was removed from the return no longer affects it.
  if (travelling.length < withdrawal.persons.length && persons.length > 0) return patch;
  return { ...patch, evidence: [...patch.evidence, withdrawalFinding(withdrawal.saidOn, travelling)] };
}
