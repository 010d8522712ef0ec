-- Returns the latest moment at which a dated evidence record can have been made.
CREATE FUNCTION latest_statement_time(paper evidence) RETURNS timestamptz
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN greatest(
    paper.valid_from::timestamp AT TIME ZONE 'UTC',
    least(public.filed_at(paper), (paper.valid_from + time '23:59:59.999999') AT TIME ZONE 'UTC')
  );
END $$;
REVOKE ALL ON FUNCTION latest_statement_time FROM PUBLIC;
