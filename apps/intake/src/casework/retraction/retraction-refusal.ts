import { ACT_KINDS } from '../../case/act/act-kind.js';
import type { ActKind } from '../../case/act/act-kind.js';

export interface RetractableAct {
  readonly kind: string;
  readonly recordedBy: string;
  readonly organisation: string;
  readonly retracted: boolean;
  /** True if a former authority of the case recorded the action. The current authority is now responsible for that action. */
  readonly isInherited?: boolean;
  /** The action is a failed check that blocks departure. If the authority recorded the check, only a senior officer can retract it. */
  readonly isNo?: boolean;
}

export interface Retractor {
  readonly userId: string;
  readonly organisation: string;
  /** The user oversees the case as a monitor, not by invitation. */
  readonly isMonitor: boolean;
  /** The policy allows the user to retract decisions. */
  readonly isSenior: boolean;
  /** The authority that the case belongs to. */
  readonly authority: string;
}

export type RetractionRefusal = 'not-retractable' | 'already-retracted' | 'not-own-side' | 'senior-required';

/**
 * Returns why this user may not retract the action, or null. Some actions, such as a stop, are ended instead of retracted. Invited users
 * may retract only their own actions. The authority enters an invitee's organisation, so it could otherwise invite a fake colleague to
 * retract the lawyer's objection.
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
