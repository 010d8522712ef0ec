-- Finds the caller's own cases by the start of a file number.
-- Row-level security prevents index use for such comparisons, so this runs as the owner and returns only ids.
-- It uses a range, because LIKE with a variable pattern uses no index.
CREATE FUNCTION find_by_number(beginning text, most integer) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT e.return_id
    FROM public.external_reference e
    WHERE e.organisation = current_setting('app.organisation', true)
      AND lower(e.number) ~>=~ lower(beginning)
      AND lower(e.number) ~<~ (lower(beginning) || chr(1114111))
    LIMIT most;
END $$;
REVOKE ALL ON FUNCTION find_by_number FROM PUBLIC;
GRANT EXECUTE ON FUNCTION find_by_number TO intake_acts;
