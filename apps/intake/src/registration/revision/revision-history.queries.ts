import type { Tx } from '@safeguard/persistence';
import type { RecordedRevision } from './mistaken-entries.js';

/** Reads the evidence once, rather than once for each revision. */
const EVIDENCE_BY_REVISION = `SELECT jsonb_object_agg(filed.revision, filed.records) FROM (
  SELECT e.revision, jsonb_agg(jsonb_build_object('kind', e.kind, 'outcome', e.outcome)) AS records FROM evidence e
   WHERE e.return_id = $1 GROUP BY e.revision) filed`;

/** Returns the revisions made after `since` and the last revision before them, newest first. Returns all revisions if `since` is null. */
export function revisionHistory(tx: Tx, returnId: string, since: Date | null = null): Promise<RecordedRevision[]> {
  return tx.query(
    `SELECT v.revision, v.facts, v.persons, v.window_latest::text AS "lastTravelDay", a.recorded_at AS "recordedAt",
            a.recorded_by AS "recordedBy", a.kind, a.payload, coalesce((${EVIDENCE_BY_REVISION}) -> v.revision::text, '[]') AS evidence
       FROM return_revision v JOIN act a USING (return_id, act_id)
      WHERE v.return_id = $1
        AND v.revision >= coalesce((SELECT max(w.revision) FROM return_revision w WHERE w.return_id = $1 AND w.recorded_at < $2), 1)
      ORDER BY v.revision DESC`,
    [returnId, since],
  );
}
