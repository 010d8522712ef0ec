import { ALERTS } from '@safeguard/contracts';
import type { Attention } from './alert-conditions.js';
import type { CaseSnapshot } from './case-snapshot.js';
import type { DerivedState } from './return-state.js';

/** Somebody left in the belief that parent or child comes along, who has not. */
export interface Parting {
  readonly returnId: string;
  /** A child was cleared without guardian, care arrangement and placement (SG-31, SG-32); a parent as leaving no child (SG-27). */
  readonly reason: 'without-parent' | 'child-stays';
  /** Tells apart the children who stay, and names no case. */
  readonly child: string | null;
  /** From when on the other may just not have been recorded yet; null: is known not to come. */
  readonly unrecordedSince: Date | null;
}

/** A family boards, and is turned back, together, and is recorded one by one. */
const TIME_TO_RECORD_MS = 10 * 60_000;

/** Whoever has arrived alone is not safe by that, and may be met before the other is turned back at the border. */
export const mayBeParted = ({ partyId }: CaseSnapshot, { state }: DerivedState): boolean =>
  partyId !== null && (state === 'departed' || state === 'arrived');

/** Whether somebody of the family may have left counting on this one. */
export const mayBeCountedOn = ({ partyId, approval }: CaseSnapshot): boolean => partyId !== null && approval !== null;

const keyOf = ({ reason, child }: Parting): string => (child === null ? `AL-36:${reason}` : `AL-36:${reason}:${child}`);

/** The same with AL-36 for each parting, or with the time at which it is raised. */
export function withPartings(derived: DerivedState, partings: readonly Parting[], at: Date): DerivedState {
  const alarmAt = ({ unrecordedSince }: Parting): Date =>
    unrecordedSince === null ? at : new Date(unrecordedSince.getTime() + TIME_TO_RECORD_MS);
  const reasons = new Map(partings.filter((parting) => alarmAt(parting) <= at).map((parting) => [keyOf(parting), parting.reason]));
  const alerts = [...reasons].map(([key, reason]): Attention => ({
    code: 'AL-36',
    key,
    severity: ALERTS['AL-36'].severity,
    reasons: [reason],
    dueAt: null,
  }));
  const nextChangeAt = partings
    .map(alarmAt)
    .reduce<Date | null>((next, each) => (each > at && (next === null || each < next) ? each : next), derived.nextChangeAt);
  return { ...derived, attention: [...derived.attention, ...alerts], nextChangeAt };
}
