import type { Tx } from '@safeguard/persistence';

/** Returns the removals without clearance and the diversions of these returns, each with its own id. */
export async function unplannedTravel(tx: Tx, returnIds: readonly string[]): Promise<{ caseRef: string; id: string }[]> {
  if (returnIds.length === 0) return [];
  return tx.query(
    `SELECT p.case_ref AS "caseRef", w.id FROM planned_return p, LATERAL (
       SELECT departure_id AS id FROM departure WHERE return_id = p.return_id AND outside
       UNION ALL SELECT departure_event_id FROM departure_event WHERE return_id = p.return_id AND kind = 'diverted') w
     WHERE p.return_id = ANY ($1)`,
    [returnIds],
  );
}
