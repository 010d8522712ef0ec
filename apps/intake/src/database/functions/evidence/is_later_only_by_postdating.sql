-- Whether a record was filed before a finding and appears later only because it was postdated.
CREATE FUNCTION is_later_only_by_postdating(paper evidence, finding evidence) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN paper.revision < finding.revision
  AND EXISTS (
    SELECT FROM public.return_revision v
      CROSS JOIN LATERAL (SELECT (v.recorded_at AT TIME ZONE 'UTC')::date) filed (day)
    WHERE v.return_id = paper.return_id AND v.revision = paper.revision AND paper.valid_from > filed.day AND finding.valid_from >= filed.day
  );
END $$;
REVOKE ALL ON FUNCTION is_later_only_by_postdating FROM PUBLIC;
