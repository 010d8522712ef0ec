-- Lists evidence kinds that were filed again after a given time for every traveller they concern.
-- A record that names nobody is the principal's.
CREATE FUNCTION evidence_kinds_renewed_since(of_return uuid, since timestamptz) RETURNS text[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT k.kind
    FROM unnest(public.evidence_kinds_since(of_return, since, NULL)) k (kind)
    WHERE NOT EXISTS (
      SELECT FROM public.evidence e
        JOIN public.planned_return p ON p.return_id = e.return_id
        JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
        JOIN public.person n
          ON n.return_id = of_return
          AND n.left_at IS NULL
          AND CASE
            WHEN coalesce(e.persons, '{}') = '{}' THEN n.role = 'principal'
            ELSE n.person_ref = ANY (e.persons)
          END
      WHERE e.return_id = of_return
        AND e.kind = k.kind
        AND e.outcome = 'favourable'
        AND coalesce(e.valid_until >= v.window_latest, true)
        AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
        AND k.kind <> ALL (public.evidence_kinds_since(of_return, since, n.person_ref))
    )
  );
END $$;
REVOKE ALL ON FUNCTION evidence_kinds_renewed_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION evidence_kinds_renewed_since TO intake_acts, intake_projections, intake_worker;
