import { ACT_KINDS } from '../../case/act/act-kind.js';
import type { ActKind } from '../../case/act/act-kind.js';

export interface RetractableAct {
  readonly kind: string;
  readonly recordedBy: string;
  readonly organisation: string;
  readonly retracted: boolean;
  /** Of an authority that had the case before: whoever has it now answers for it. */
  readonly isInherited?: boolean;
  /** Stands in the way of a departure: of the authority's own, it is taken back like an adverse finding. */
  readonly isNo?: boolean;
}

export interface Retractor {
  readonly userId: string;
  readonly organisation: string;
  /** Oversees the case: not there by invitation. */
  readonly isMonitor: boolean;
  /** May take decisions back, as the policy says. */
  readonly isSenior: boolean;
  /** Organisation of the authority the case belongs to. */
  readonly authority: string;
}

export type RetractionRefusal = 'not-retractable' | 'already-retracted' | 'not-own-side' | 'senior-required';

/**
 * Why this act may not be taken back by this caller, or null. What ends by an act of its own (a stop) is ended, not retracted. Whoever
 * is on the case by invitation takes back what they did themselves: the authority says of which organisation it invites somebody, and
 * could let a second "colleague" of the lawyer take back the lawyer's objection.
 */
export function retractionRefusal(act: RetractableAct, by: Retractor): RetractionRefusal | null {
  if (!Object.hasOwn(ACT_KINDS, act.kind)) return 'not-retractable';
  const { retractable } = ACT_KINDS[act.kind as ActKind];
  if (retractable === 'never' || act.recordedBy === 'system|referral') return 'not-retractable';
  if (act.retracted) return 'already-retracted';
  const isInvited = by.organisation !== by.authority && !by.isMonitor;
  const side = act.isInherited === true ? by.authority : act.organisation;
  if (isInvited ? act.recordedBy !== by.userId : side !== by.organisation) return 'not-own-side';
  const takesSenior = retractable === 'senior' || (act.isNo === true && side === by.authority);
  if (takesSenior && !(by.isSenior && by.organisation === by.authority)) return 'senior-required';
  return null;
}
