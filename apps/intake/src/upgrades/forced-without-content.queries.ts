import type { ClientBase } from 'pg';

interface ForcedWithoutContent {
  readonly caseRef: string;
  readonly authority: string;
  readonly travelFrom: string;
  readonly kinds: readonly string[];
}

/**
 * Lists the approved forced returns that `missing_content` blocks. The query also runs on the tables of earlier releases, which have
 * neither that function nor the column `is_written`.
 */
export async function forcedWithoutContent(database: ClientBase): Promise<ForcedWithoutContent[]> {
  const { rows } = await database.query<ForcedWithoutContent>(
    `WITH valid AS (
       SELECT p.case_ref, p.organisation, v.window_earliest, e.kind, e.revision, e.persons, e.safeguards,
              e.revision <= (SELECT a.decision_revision FROM approval a WHERE a.return_id = p.return_id ORDER BY a.seq DESC LIMIT 1) AS is_relied_on,
              to_jsonb(e) @> '{"is_written": true}'
                OR EXISTS (SELECT FROM evidence_document d WHERE d.return_id = e.return_id AND d.evidence_id = e.evidence_id) AS has_content
         FROM planned_return p JOIN return_revision v USING (return_id, revision) JOIN evidence e ON e.return_id = p.return_id
        WHERE p.state = 'approved' AND NOT v.own_wish AND e.kind IN ('EV-01', 'EV-02', 'EV-34') AND e.outcome = 'favourable'
          AND coalesce(e.valid_until >= v.window_latest, true)
          AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id))
     SELECT u.case_ref AS "caseRef", u.organisation AS authority, u.window_earliest::text AS "travelFrom", array_agg(DISTINCT u.kind) AS kinds
       FROM valid u
      WHERE u.is_relied_on AND NOT u.has_content
        AND NOT EXISTS (SELECT FROM valid c WHERE c.case_ref = u.case_ref AND c.kind = u.kind AND c.has_content AND c.revision >= u.revision
                           AND (coalesce(c.persons, '{}') = '{}' OR u.persons <@ c.persons) AND coalesce(u.safeguards <@ c.safeguards, true))
      GROUP BY 1, 2, 3 ORDER BY 3, 1`,
  );
  return rows;
}
