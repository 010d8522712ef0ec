import type { Facts } from '@safeguard/contracts';
import { hers, isAboutHer } from './principal-evidence.js';
import type { Dated, Filing, OfPersons, Paper } from './principal-evidence.js';

/** The value that puts her will in doubt, the one that ends the doubt (`unknown` does not), and the papers that can find so. */
export const DOUBTS = {
  coercionSigns: { begins: 'yes', ends: 'no', foundBy: ['EV-13'] },
  canDecide: { begins: 'no', ends: 'yes', foundBy: ['EV-13', 'EV-32'] },
} as const;

export interface Doubt extends Filing {
  readonly name: keyof typeof DOUBTS;
  /** Day (UTC) on which the file said otherwise. null: it stands, and the fact itself bars the return. */
  readonly unsaidOn: string | null;
  /** For the papers that are being added, which have no day of filing yet. */
  readonly isUnsaidToday?: boolean;
  /** On file at any time since it began: taking one back does not make a slip of the doubt. */
  readonly findings: readonly Dated[];
}

export interface Doubted extends OfPersons {
  readonly doubts: readonly Doubt[];
}

export const doubtsAfter = ({ doubts }: Doubted, facts: Facts, today: string): Doubt[] =>
  doubts.map((doubt) => {
    const unsaidOn = doubt.unsaidOn ?? (facts[doubt.name] === DOUBTS[doubt.name].ends ? today : null);
    return { ...doubt, unsaidOn, isUnsaidToday: unsaidOn === today };
  });

/** A paper may bear tomorrow's date, but was made no later than it was filed. */
const isMadeByItsEnd = ({ unsaidOn, isUnsaidToday = false }: Doubt, { validFrom, filed }: Dated): boolean =>
  unsaidOn !== null && (validFrom <= unsaidOn || (filed === undefined ? isUnsaidToday : filed.on <= unsaidOn));

/**
 * A doubt lasts through the day on which it was unsaid. No paper shortens it, whatever its date: it could be an old one filed again.
 * Only a slip, mended on its day and with no finding behind it, says nothing of earlier days.
 */
function reaches(doubt: Doubt, consent: Paper, papers: readonly Paper[], file: Doubted): boolean {
  const { name, revision, on, unsaidOn } = doubt;
  if (!isMadeByItsEnd(doubt, consent)) return false;
  if (consent.validFrom >= on || unsaidOn !== on) return true;
  return [...doubt.findings, ...papers]
    .filter((paper) => DOUBTS[name].foundBy.some((kind) => kind === paper.kind) && isAboutHer(paper, file) && isMadeByItsEnd(doubt, paper))
    .some(({ outcome, filed }) => outcome === 'adverse' || filed === undefined || filed.revision > revision);
}

/** SG-23: that she is found free and able now does not make her so when she signed. */
export function signedInDoubt<P extends Paper>(papers: readonly P[], file: Doubted): P[] {
  return hers('EV-12', papers, file).filter((consent) => file.doubts.some((doubt) => reaches(doubt, consent, papers, file)));
}
