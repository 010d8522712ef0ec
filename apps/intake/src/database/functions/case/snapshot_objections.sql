-- Builds the objections for a case snapshot.
CREATE FUNCTION snapshot_objections(p planned_return) RETURNS json
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT json_agg(
      json_build_object(
        'objectionId', x.objection_id, 'lodgedAt',
        extract(epoch FROM x.lodged_at)::float8 * 1000,
        'takenBack',
        EXISTS (
          SELECT FROM act t
            JOIN act l ON l.act_id = x.act_id
          WHERE t.retracts = x.act_id AND (t.organisation = l.organisation OR t.recorded_by = l.recorded_by)
        ),
        'resolution',
        objection_outcome(x.objection_id),
        'answered',
        e.outcome IS NOT NULL
        AND EXISTS (
          SELECT FROM return_revision a
          WHERE a.return_id = p.return_id AND a.revision > e.revision AND a.revision <= p.revision AND x.objection_id = ANY (a.answers)
        )
      )
    )
    FROM objection x
      LEFT JOIN LATERAL (
        SELECT y.outcome, y.revision
        FROM objection_resolution y
        WHERE y.objection_id = x.objection_id AND NOT EXISTS (SELECT FROM act t WHERE t.retracts = y.act_id)
        ORDER BY y.resolved_at DESC, y.objection_resolution_id DESC
        LIMIT 1
      ) e
        ON true
    WHERE x.return_id = p.return_id
  );
END $$;
REVOKE ALL ON FUNCTION snapshot_objections FROM PUBLIC;
