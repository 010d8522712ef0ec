import { anyId } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import type { TaskFile } from './task-file.js';

export type TaskContext = Pick<
  TaskFile,
  'state' | 'revision' | 'reasons' | 'missingContent' | 'toRenew' | 'asked' | 'requested' | 'interviewFiledAt' | 'review'
> & {
  readonly returnId: string;
};

/** What the task list needs besides the current revision and its evidence. */
export function loadTaskContexts(tx: Tx, returnIds: readonly string[], now: Date): Promise<TaskContext[]> {
  return tx.query<TaskContext[]>(
    `SELECT p.return_id AS "returnId", p.state, p.revision, p.state_reasons AS reasons,
            -- A suspension keeps its reasons after they are resolved.
            CASE WHEN 'G-15' = ANY (p.state_reasons)
                 THEN ARRAY(SELECT unnest(kinds_without_content(p.return_id)) INTERSECT SELECT unnest(p.state_reasons))
                 ELSE '{}' END AS "missingContent",
            CASE WHEN p.turn_about = 'another-partner' THEN p.state_reasons END AS "toRenew",
            ARRAY(SELECT DISTINCT f.fact FROM act a CROSS JOIN LATERAL jsonb_array_elements_text(a.payload -> 'asked') f (fact)
                   WHERE a.return_id = p.return_id AND a.kind = 'record-unknown' AND NOT EXISTS (
                     SELECT FROM act c WHERE c.return_id = a.return_id AND c.recorded_at > a.recorded_at AND c.payload -> 'changed' ? f.fact)) AS asked,
            ARRAY(SELECT unnest(q.kinds) FROM evidence_request q
                   WHERE q.return_id = p.return_id AND q.answered_at IS NULL AND q.ended_at IS NULL AND q.link_expires_at > $2
                  UNION ALL
                  SELECT 'EV-03' FROM enquiry n
                   WHERE n.return_id = p.return_id AND n.state = 'open' AND n.end_cause IS NULL AND 'protection' = ANY (n.topics)) AS requested,
            (SELECT max(v.recorded_at) FROM evidence e JOIN return_revision v USING (return_id, revision)
              WHERE e.return_id = p.return_id AND e.kind = 'EV-36') AS "interviewFiledAt",
            (SELECT json_build_object('revision', r.revision, 'safeguards', r.safeguards) FROM risk_review r
              WHERE r.return_id = p.return_id ORDER BY r.revision DESC, r.version DESC LIMIT 1) AS review
       FROM planned_return p WHERE p.return_id = ${anyId('$1')}`,
    [returnIds, now],
  );
}
