import type { FOLLOW_UP_ACTIONS, SAFETIES, TRAFFICKING_SIGNS } from '@safeguard/contracts';

/** Values of a follow-up report (docs/concepts/follow-up.md). Coded throughout: no free text on the person. */
export const CONTACTS = ['in-person', 'call', 'message', 'not-reached', 'declined'] as const;
export const CONDITIONS_OF_LIFE = ['stable', 'fragile', 'none', 'n/a'] as const;
export const LEGAL_STATES = ['done', 'running', 'blocked', 'n/a'] as const;
export const DELIVERIES = ['yes', 'partly', 'no'] as const;
export const WISHES = ['go-on', 'less', 'stop'] as const;

export interface Findings {
  readonly contact: (typeof CONTACTS)[number];
  readonly safety: (typeof SAFETIES)[number];
  readonly retrafficking: (typeof TRAFFICKING_SIGNS)[number];
  readonly wish?: (typeof WISHES)[number];
  readonly action?: (typeof FOLLOW_UP_ACTIONS)[number];
}

/** Whoever has to be moved to a protected place is in danger, however safe she is today. */
const needsProtection = ({ action }: Findings): boolean => action === 'protection-transfer';

/** "Safety other than safe, or signs other than none: AL-19 at once." Silence is never recorded as well. */
export function isAdverse(findings: Findings): boolean {
  return findings.safety !== 'safe' || findings.retrafficking !== 'none' || needsProtection(findings);
}

/** Nobody spoke to the person: counts as missed when two come in a row. */
export const wasNotReached = (findings: Pick<Findings, 'contact'>): boolean => findings.contact === 'not-reached';

/** Nobody can call somebody safe whom nobody has reached; refuses such a report at entry, naming both. */
export function contradiction(findings: Findings): string | null {
  if (findings.contact === 'not-reached' && findings.safety === 'safe') return 'contact not-reached does not go with safety safe';
  if (findings.contact === 'not-reached' && findings.wish !== undefined) return 'contact not-reached does not go with a wish of the person';
  return null;
}

/** More than that nobody answered: others may say what became of somebody who cannot be reached. */
export function tellsOfDanger(findings: Findings): boolean {
  const { safety, retrafficking } = findings;
  const isSilence = wasNotReached(findings) && safety === 'unknown' && (retrafficking === 'none' || retrafficking === 'unknown');
  return needsProtection(findings) || (isAdverse(findings) && !isSilence);
}

/** Something was found. That nobody knows how she is raises the alarm too, but says nothing of the destination. */
export function tellsOfHarm({ safety, retrafficking }: Pick<Findings, 'safety' | 'retrafficking'>): boolean {
  return (safety !== 'safe' && safety !== 'unknown') || retrafficking === 'suspected' || retrafficking === 'confirmed';
}
