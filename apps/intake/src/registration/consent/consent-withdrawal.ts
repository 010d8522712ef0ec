import type { EvidenceInput } from '../evidence/read-evidence.js';
import { usualEnd } from '../../person/facts/evidence-in-force.js';
import { isAboutHer } from '../evidence/principal-evidence.js';
import type { CaseFile } from '../revision/next-revision.js';
import type { ReturnPatch } from '../revision/read-patch.js';

/**
 * The word of somebody who no longer agrees, as the finding that it is (EV-12): whatever was signed up to that day no longer counts, and
 * only a consent of a later day answers it.
 * @param day `YYYY-MM-DD`, when it was said
 * @param persons whose word it is; empty: everybody's
 */
const consentTakenBack = (day: string, persons: readonly string[]): EvidenceInput => ({
  kind: 'EV-12',
  outcome: 'adverse',
  basis: 'stated',
  issuerRole: 'person',
  validFrom: day,
  validUntil: usualEnd('EV-12', day),
  ...(persons.length === 0 ? {} : { persons }),
});

/** A consent that is over is on file as a finding, in whatever words it was said, so that no earlier paper brings it back. */
export function withConsentTakenBack(patch: ReturnPatch, { facts, persons }: CaseFile, today: string): ReturnPatch {
  const { consentStatus } = patch.facts;
  const isStated = (consentStatus === 'withdrawn' || consentStatus === 'refused') && facts.consentStatus !== consentStatus;
  const principal = persons.flatMap(({ role, personRef }) => (role === 'principal' ? [personRef] : []));
  const hasItsPaper = patch.evidence.some(
    (paper) => paper.kind === 'EV-12' && paper.outcome === 'adverse' && paper.validFrom === today && isAboutHer(paper, { persons }),
  );
  const said = patch.consentTakenBack ?? (isStated && !hasItsPaper ? { saidOn: today, persons: principal } : undefined);
  if (said === undefined) return patch;
  const travelling = said.persons.filter((each) => persons.some(({ personRef }) => personRef === each));
  // The word of somebody who was taken off the return says nothing about it any more.
  if (travelling.length < said.persons.length && persons.length > 0) return patch;
  return { ...patch, evidence: [...patch.evidence, consentTakenBack(said.saidOn, travelling)] };
}
