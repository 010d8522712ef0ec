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

/** A person who must be moved to a protected place is in danger, however safe they are today. */
const needsProtection = ({ action }: Findings): boolean => action === 'protection-transfer';

/**
 * Whether the report raises AL-19 at once: any safety but `safe`, any trafficking signs but `none`, or a protection transfer. Failing to
 * reach the person never counts as safe.
 */
export function isAdverse(findings: Findings): boolean {
  return findings.safety !== 'safe' || findings.retrafficking !== 'none' || needsProtection(findings);
}

/** Whether the contact attempt failed to reach the person. Two such visits in a row count as missed. */
export const wasNotReached = (findings: Pick<Findings, 'contact'>): boolean => findings.contact === 'not-reached';

/** Returns why a report contradicts itself, naming both fields, or null. A person who was not reached cannot be reported as safe. */
export function contradiction(findings: Findings): string | null {
  if (findings.contact === 'not-reached' && findings.safety === 'safe') return 'contact not-reached does not go with safety safe';
  if (findings.contact === 'not-reached' && findings.wish !== undefined) return 'contact not-reached does not go with a wish of the person';
  return null;
}

/**
 * Whether the report shows danger beyond a failure to reach the person. Others may know what happened to a person who cannot be reached.
 */
export function indicatesDanger(findings: Findings): boolean {
  const { safety, retrafficking } = findings;
  const isSilence = wasNotReached(findings) && safety === 'unknown' && (retrafficking === 'none' || retrafficking === 'unknown');
  return needsProtection(findings) || (isAdverse(findings) && !isSilence);
}

/** Whether harm was actually found. An unknown condition raises the alarm too, but says nothing about the destination. */
export function indicatesHarm({ safety, retrafficking }: Pick<Findings, 'safety' | 'retrafficking'>): boolean {
  return (safety !== 'safe' && safety !== 'unknown') || retrafficking === 'suspected' || retrafficking === 'confirmed';
}
