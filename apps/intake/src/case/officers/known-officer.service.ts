import type { Tx } from '@safeguard/persistence';
import { FieldProblems } from '@safeguard/platform';
import { validDeputyAssignments, officersAmong } from './known-officer.queries.js';
import type { DeputyAssignment } from './known-officer.queries.js';

/** The error for an unknown officer. Without this check, a case assigned to a mistyped id would have no responsible officer. */
export const UNKNOWN_OFFICER = {
  rule: 'is-in',
  detail: 'must be an officer of your authority who has signed in and has not left (GET /api/returns/assignees)',
} as const;

/** Filters the given accounts to those that cannot be assigned a case of this authority. */
export async function unknownOfficers(tx: Tx, organisation: string, userIds: readonly string[]): Promise<string[]> {
  if (userIds.length === 0) return [];
  const known = await officersAmong(tx, organisation, userIds);
  return userIds.filter((userId) => !known.includes(userId));
}

/** Throws 422 at `pointer` if any account is not a known officer. */
export async function refuseUnknownOfficers(tx: Tx, organisation: string, userIds: readonly string[], pointer: string): Promise<void> {
  if ((await unknownOfficers(tx, organisation, userIds)).length > 0) throw new FieldProblems([{ pointer, ...UNKNOWN_OFFICER }]);
}

export const UNEQUAL_DEPUTY = {
  rule: 'deputy-unequal',
  detail: 'must be another officer of the same authority and grade as the responsible officer, who has signed in',
} as const;

/** Returns the assignments whose deputy may not stand in for the officer. */
export async function unequalDeputies(tx: Tx, organisation: string, assignments: readonly DeputyAssignment[]): Promise<DeputyAssignment[]> {
  if (assignments.length === 0) return [];
  const equal = await validDeputyAssignments(tx, organisation, assignments);
  return assignments.filter(({ officer, deputy }) => !equal.some((each) => each.officer === officer && each.deputy === deputy));
}
