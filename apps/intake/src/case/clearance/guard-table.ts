import type { GuardCode } from './clearance.js';

/** The guarded actions: first signature (approve), second approval, re-confirmation and departure. */
type Action = 'first' | 'second' | 'reconfirmation' | 'departure';

/**
 * Which check runs for which action, in the order in which failures are reported. `reports` names the guard that a failure counts under;
 * `case` is a condition without a guard code. `sql` names the database function that repeats the check when the row is written.
 *
 * G-10, the freshness check, asks other services. It runs for all four actions, between two runs of this table.
 */
// prettier-ignore
export const GUARD_TABLE = [
  { check: 'caseIsOpen',            runsFor: ['first', 'second', 'reconfirmation'],              reports: 'case',         sql: 'refuse_uncleared_approval' },
  { check: 'signerMaySign',         runsFor: ['first', 'second'],                                reports: 'G-01',         sql: 'refuse_uncleared_decision' },
  { check: 'signerMayReconfirm',    runsFor: ['reconfirmation'],                                 reports: 'G-01',         sql: 'refuse_uncleared_approval' },
  { check: 'decisionStillApplies',  runsFor: ['reconfirmation'],                                 reports: 'case',         sql: 'refuse_uncleared_approval' },
  { check: 'approvalIsValid',       runsFor: ['departure'],                                      reports: 'case',         sql: 'refuse_uncleared_departure' },
  { check: 'clearance',             runsFor: ['first', 'second', 'reconfirmation', 'departure'], reports: 'G-02 to G-09', sql: 'clearance' },
  { check: 'noConflictingRole',     runsFor: ['first', 'second', 'reconfirmation'],              reports: 'G-01',         sql: 'refuse_conflicting_roles' },
  { check: 'preDepartureChecks',    runsFor: ['departure'],                                      reports: 'G-11',         sql: 'recheck_obstacles' },
  { check: 'objectionPeriodIsOver', runsFor: ['departure'],                                      reports: 'G-12',         sql: 'objection_window_end' },
  { check: 'approvalHasNotExpired', runsFor: ['departure'],                                      reports: 'G-13',         sql: 'refuse_uncleared_departure' },
  { check: 'familyTravelsTogether', runsFor: ['departure'],                                      reports: 'G-14, case',   sql: 'journey_obstacles' },
  { check: 'everybodyIsIdentified', runsFor: ['departure'],                                      reports: 'case',         sql: 'refuse_nameless_departure' },
  { check: 'receptionAndStops',     runsFor: ['departure'],                                      reports: 'case',         sql: 'arrival_obstacles' },
  { check: 'departureTime',         runsFor: ['departure'],                                      reports: 'case',         sql: 'refuse_uncleared_departure' },
  { check: 'journeyIsAsReviewed',   runsFor: ['departure'],                                      reports: 'case',         sql: 'journey_obstacles' },
  { check: 'consent',               runsFor: ['first', 'second', 'reconfirmation', 'departure'], reports: 'G-04, case',   sql: 'consent_obstacles' },
  { check: 'notClearedAfterwards',  runsFor: ['departure'],                                      reports: 'case',         sql: 'is_cleared_afterwards' },
] as const satisfies readonly { check: string; runsFor: readonly Action[]; reports: string; sql: string }[];

/** A failed check: its guard, and the codes that say what failed. */
export interface GuardObstacle {
  readonly guard: GuardCode | 'case';
  readonly about: readonly string[];
}

type ChecksFor<A extends Action, Row = (typeof GUARD_TABLE)[number]> = Row extends {
  check: infer Name extends string;
  runsFor: readonly (infer Runs)[];
}
  ? A extends Runs
    ? Name
    : never
  : never;

/** `found` holds the failures of the earlier checks. */
type Check = (found: readonly GuardObstacle[]) => readonly GuardObstacle[];

/** Runs the checks of an action in the table's order. The compiler requires an implementation for each check. */
export function runGuards<A extends Action>(action: A, checks: Readonly<Record<ChecksFor<A>, Check>>): GuardObstacle[] {
  const found: GuardObstacle[] = [];
  for (const { check, runsFor } of GUARD_TABLE) {
    if (runsFor.some((each) => each === action)) found.push(...checks[check as ChecksFor<A>](found));
  }
  return found;
}

/** Returns one blocking condition for these codes, or none if the list is empty. */
export const failing = (guard: GuardObstacle['guard'], about: readonly string[]): GuardObstacle[] =>
  about.length === 0 ? [] : [{ guard, about: [...new Set(about)] }];
