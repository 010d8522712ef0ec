-- Builds the safeguard waivers for a case snapshot, marking those that a later finding invalidated.
CREATE FUNCTION snapshot_waivers(p planned_return) RETURNS json
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT json_agg(
      json_build_object(
        'safeguard', x.safeguard, 'revision', x.revision, 'signedBy', x.signed_by, 'overtaken',
        coalesce(
          (
            SELECT (array_agg(n.noted ORDER BY n.version DESC))[1] <> coalesce(
              (array_agg(n.noted ORDER BY n.version DESC) FILTER (WHERE n.received_at <= x.signed_at))[1],
              ''
            )
            FROM (
              SELECT k.version, k.received_at,
                (
                  SELECT o ->> 'notedAgainst'
                  FROM jsonb_array_elements(k.safeguards -> 'open') o
                  WHERE o ->> 'code' = x.safeguard
                  LIMIT 1
                ) AS noted
              FROM public.risk_review k
              WHERE k.return_id = x.return_id AND k.revision = x.revision
            ) n
          ),
          false
        )
        OR coalesce(
          (
            SELECT (array_agg(f.against ORDER BY f.version DESC))[1]
              AND (array_agg(f.against ORDER BY f.version DESC) FILTER (WHERE f.received_at <= x.signed_at))[1] IS NOT TRUE
            FROM (
              SELECT k.version, k.received_at,
                k.safeguards -> 'open' @> jsonb_build_array(jsonb_build_object('code', x.safeguard, 'standing', 'adverse')) AS against
              FROM public.risk_review k
              WHERE k.return_id = x.return_id AND k.revision = x.revision
            ) f
          ),
          false
        )
      )
    )
    FROM lift x
    WHERE x.return_id = p.return_id AND NOT EXISTS (SELECT FROM act t WHERE t.retracts = x.act_id)
  );
END $$;
REVOKE ALL ON FUNCTION snapshot_waivers FROM PUBLIC;
