import type { Facts } from '@safeguard/contracts';
import { hers, isAboutHer } from './her-papers.js';
import type { Filing, OfPersons, Paper } from './her-papers.js';

/** The value that puts her will in doubt, the one that ends the doubt (`unknown` does not), and the papers that can find so. */
export const DOUBTS = {
  coercionSigns: { begins: 'yes', ends: 'no', foundBy: ['EV-13'] },
  canDecide: { begins: 'no', ends: 'yes', foundBy: ['EV-13', 'EV-32'] },
} as const;

export interface Doubt extends Filing {
  readonly name: keyof typeof DOUBTS;
  /** Day (UTC) on which the file said otherwise. null: it stands, and the fact itself bars the return. */
  readonly unsaidOn: string | null;
}

export interface Doubted extends OfPersons {
  readonly doubts: readonly Doubt[];
}

export const doubtsAfter = ({ doubts }: Doubted, facts: Facts, today: string): Doubt[] =>
  doubts.map((doubt) => (doubt.unsaidOn === null && facts[doubt.name] === DOUBTS[doubt.name].ends ? { ...doubt, unsaidOn: today } : doubt));

/**
 * A doubt lasts through the day on which it was unsaid. No paper shortens it, whatever its date: it could be an old one filed again.
 * Only a slip, mended on its day and with no finding behind it, says nothing of earlier days.
 */
function reaches({ name, revision, on, unsaidOn }: Doubt, signedOn: string, papers: readonly Paper[], file: Doubted): boolean {
  if (unsaidOn === null || signedOn > unsaidOn) return false;
  if (signedOn >= on || unsaidOn !== on) return true;
  const findings = papers.filter((paper) => DOUBTS[name].foundBy.some((kind) => kind === paper.kind) && isAboutHer(paper, file));
  return findings.some(
    ({ outcome, validFrom, filed }) => validFrom <= unsaidOn && (outcome === 'adverse' || filed === undefined || filed.revision > revision),
  );
}

/** SG-23: that she is found free and able now does not make her so when she signed. */
export function signedInDoubt<P extends Paper>(papers: readonly P[], file: Doubted): P[] {
  return hers('EV-12', papers, file).filter(({ validFrom }) => file.doubts.some((doubt) => reaches(doubt, validFrom, papers, file)));
}
