import { ALERTS } from '@safeguard/contracts';
import type { AlertCondition } from './alert-conditions.js';
import type { CaseSnapshot } from './case-snapshot.js';
import type { DerivedState } from './return-state.js';

/** A person departed expecting a parent or child to travel with them, but that relative has not departed. */
export interface FamilySeparation {
  readonly returnId: string;
  /**
   * `without-parent`: a child was cleared without a guardian or care arrangement (SG-31, SG-32). `child-stays`: a parent was cleared as
   * leaving no child behind (SG-27).
   */
  readonly reason: 'without-parent' | 'child-stays';
  /** Distinguishes the children who stay behind, without naming a case. */
  readonly child: string | null;
  /**
   * The time since which the relative may have departed without the departure being recorded. Null if the relative is known not to be
   * coming.
   */
  readonly unrecordedSince: Date | null;
}

/** A grace period, because a family boards or is turned back together but is recorded one person at a time. */
const TIME_TO_RECORD_MS = 10 * 60_000;

/**
 * Returns whether the person may be separated from their family. Includes persons who have arrived: arrival does not by itself make them
 * safe, and they may be met before their relative is turned back at the border.
 */
export const mayBeSeparated = ({ partyId }: CaseSnapshot, { state }: DerivedState): boolean =>
  partyId !== null && (state === 'departed' || state === 'arrived');

/** Returns whether a family member may have departed expecting this person to travel too. */
export const mayBeExpectedByFamily = ({ partyId, approval }: CaseSnapshot): boolean => partyId !== null && approval !== null;

const keyOf = ({ reason, child }: FamilySeparation): string => (child === null ? `AL-36:${reason}` : `AL-36:${reason}:${child}`);

/** Adds an alert (AL-36) to the derived state for each family separation, or schedules it if the grace period is still running. */
export function withSeparationAlerts(derived: DerivedState, separations: readonly FamilySeparation[], at: Date): DerivedState {
  const alarmAt = ({ unrecordedSince }: FamilySeparation): Date =>
    unrecordedSince === null ? at : new Date(unrecordedSince.getTime() + TIME_TO_RECORD_MS);
  const reasons = new Map(
    separations.filter((separation) => alarmAt(separation) <= at).map((separation) => [keyOf(separation), separation.reason]),
  );
  const alerts = [...reasons].map(([key, reason]): AlertCondition => ({
    code: 'AL-36',
    key,
    severity: ALERTS['AL-36'].severity,
    reasons: [reason],
    dueAt: null,
  }));
  const nextChangeAt = separations
    .map(alarmAt)
    .reduce<Date | null>((next, each) => (each > at && (next === null || each < next) ? each : next), derived.nextChangeAt);
  return { ...derived, attention: [...derived.attention, ...alerts], nextChangeAt };
}
