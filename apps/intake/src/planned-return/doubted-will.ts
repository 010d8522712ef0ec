import type { Facts } from '@safeguard/contracts';
import { hers } from './her-papers.js';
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

/** A doubt lasts through the day on which it was unsaid, or through that of the finding which was typed up for that. */
function reaches({ name, revision, on, unsaidOn }: Doubt, signedOn: string, papers: readonly Paper[], file: Doubted): boolean {
  if (unsaidOn === null) return false;
  const findings = DOUBTS[name].foundBy
    .flatMap((kind) => hers(kind, papers, file))
    .filter(({ validFrom }) => validFrom >= on && validFrom <= unsaidOn)
    .filter(({ filed }) => filed === undefined || (filed.revision > revision && filed.on >= unsaidOn));
  if (findings.length > 0) return findings.some(({ validFrom }) => signedOn <= validFrom);
  // A slip that is mended on its day says nothing of earlier days.
  return unsaidOn === on ? signedOn === on : signedOn <= unsaidOn;
}

/** SG-23: that she is found free and able now does not make her so when she signed. */
export function signedInDoubt<P extends Paper>(papers: readonly P[], file: Doubted): P[] {
  return hers('EV-12', papers, file).filter(({ validFrom }) => file.doubts.some((doubt) => reaches(doubt, validFrom, papers, file)));
}
