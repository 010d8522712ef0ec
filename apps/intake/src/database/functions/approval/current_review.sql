-- Returns the newest risk review of the current revision, or a row of nulls.
CREATE FUNCTION current_review(of_return uuid) RETURNS risk_review
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  r public.risk_review;
BEGIN
  SELECT x.*
  INTO r
  FROM public.risk_review x
    JOIN public.planned_return p ON p.return_id = x.return_id AND p.revision = x.revision
  WHERE x.return_id = of_return
  ORDER BY x.version DESC
  LIMIT 1;
  RETURN r;
END $$;
REVOKE ALL ON FUNCTION current_review FROM PUBLIC;
GRANT EXECUTE ON FUNCTION current_review TO intake_acts, intake_projections, intake_worker;
