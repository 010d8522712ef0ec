import { EVIDENCE_ISSUERS } from '@safeguard/contracts';
import type { LinkedKind, LinkedRole } from '@safeguard/contracts';

/**
 * Whose word counts because nobody who enforces returns gives them orders (docs/concepts/data-protection.md, docs/concepts/evidence.md).
 * They declare it when they sign.
 */
const INDEPENDENT: readonly LinkedRole[] = ['assessor', 'counsellor', 'guardian', 'lawyer', 'physician', 'specialist', 'panel'];
/** Listed in a register of their profession: the number says who signed. */
const REGISTERED: readonly LinkedRole[] = ['lawyer', 'physician', 'specialist'];

export const mustBeIndependent = (role: LinkedRole): boolean => INDEPENDENT.includes(role);
export const isRegistered = (role: LinkedRole): boolean => REGISTERED.includes(role);

/**
 * The consent without which this is not asked: its link goes to the country of origin, and tells that somebody is to come
 * (docs/concepts/support.md). What protection there is (EV-03) can be asked about nobody; a guardian is appointed (EV-19) where the
 * child is now.
 */
export function consentToAsk(role: LinkedRole, kinds: readonly LinkedKind[], namesSomebody: boolean): 'CN-02' | 'CN-03' | null {
  if (role === 'child-protection-authority') return kinds.every((kind) => kind === 'EV-19') ? null : 'CN-03';
  return role === 'partner' && (namesSomebody || kinds.some((kind) => kind !== 'EV-03')) ? 'CN-02' : null;
}

/** Kinds that this role does not issue. */
export function notIssuedBy(role: LinkedRole, kinds: readonly LinkedKind[]): LinkedKind[] {
  return kinds.filter((kind) => !EVIDENCE_ISSUERS[kind].includes(role));
}
