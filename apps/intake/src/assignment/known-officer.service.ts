import type { Tx } from '@safeguard/persistence';
import { FieldProblems } from '@safeguard/platform';
import { countOfficers } from './account.queries.js';

/** 422 at `pointer` unless all are officers of this authority who have signed in: a case given to a mistyped id is nobody's turn. */
export async function refuseUnknownOfficers(tx: Tx, organisation: string, userIds: readonly string[], pointer: string): Promise<void> {
  const named = [...new Set(userIds)];
  if (named.length === 0 || (await countOfficers(tx, organisation, named)) === named.length) return;
  throw new FieldProblems([
    { pointer, rule: 'is-in', detail: 'must be an officer of your authority who has signed in (GET /api/returns/assignees)' },
  ]);
}
