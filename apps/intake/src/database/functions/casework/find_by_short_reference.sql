-- Finds cases by the last eight characters of their reference. The caller then reads them under the usual policies.
CREATE FUNCTION find_by_short_reference(ending text, most integer) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT p.return_id FROM public.planned_return p WHERE right(p.case_ref::text, 8) = lower(ending) LIMIT most;
END $$;
REVOKE ALL ON FUNCTION find_by_short_reference FROM PUBLIC;
GRANT EXECUTE ON FUNCTION find_by_short_reference TO intake_acts;
