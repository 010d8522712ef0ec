-- Returns the count and digest of the evidence records filed in a month.
CREATE FUNCTION evidence_of_month(of_month timestamptz, OUT population integer, OUT digest text) RETURNS record
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT count(*)::int,
    encode(sha256(convert_to(coalesce(string_agg(e.evidence_id::text, E'\n' ORDER BY e.evidence_id), ''), 'UTF8')), 'hex')
  INTO population, digest
  FROM public.act a
    JOIN public.evidence e ON e.return_id = a.return_id AND e.act_id = a.act_id
  WHERE a.recorded_at >= of_month AND a.recorded_at < of_month + interval '1 month';
END $$;
REVOKE ALL ON FUNCTION evidence_of_month FROM PUBLIC;
GRANT EXECUTE ON FUNCTION evidence_of_month TO intake_worker;
