-- The kinds of valid, favourable evidence that have no content, no reference and no entry by their issuer.
-- Another record of the same kind and persons replaces such a record, unless it was recorded earlier.
CREATE FUNCTION unverified_evidence_kinds(of_return uuid) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    WITH valid AS MATERIALIZED (
      SELECT e.kind, e.persons, e.revision, e.document IS NOT NULL OR e.basis = 'issued' OR public.has_content(e) AS verified
      FROM public.evidence e
      WHERE e.return_id = of_return
        AND e.outcome = 'favourable'
        AND coalesce(e.valid_until, 'infinity') >= (SELECT (public.guard_now() AT TIME ZONE 'UTC')::date)
        AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
    )
    SELECT DISTINCT u.kind
    FROM valid u
    WHERE NOT u.verified
      AND NOT EXISTS (
        SELECT FROM valid v WHERE v.verified AND v.kind = u.kind AND v.revision >= u.revision AND v.persons IS NOT DISTINCT FROM u.persons
      )
    ORDER BY 1
  );
END $$;
REVOKE ALL ON FUNCTION unverified_evidence_kinds FROM PUBLIC;
GRANT EXECUTE ON FUNCTION unverified_evidence_kinds TO intake_acts;
