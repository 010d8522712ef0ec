import { isAboutHer } from './principal-evidence.js';
import type { OfPersons, Paper } from './principal-evidence.js';

export const removalsAmong = (papers: readonly Paper[], file: OfPersons): Paper[] =>
  papers.filter((paper) => paper.kind === 'EV-19' && paper.outcome === 'adverse' && isAboutHer(paper, file));

/** What a guardian gave up to a finding against the appointment (EV-19): he may have been the danger, and nobody else can retract it. */
export function ofRemovedGuardian<P extends Paper>(papers: readonly P[], file: OfPersons): P[] {
  const aboutHer = papers.filter((paper) => isAboutHer(paper, file));
  const removals = removalsAmong(papers, file);
  const given = aboutHer.filter(({ issuerRole, outcome }) => issuerRole === 'guardian' && outcome === 'favourable');
  return given.filter((paper) => removals.some((removal) => paper.validFrom <= removal.validFrom));
}
