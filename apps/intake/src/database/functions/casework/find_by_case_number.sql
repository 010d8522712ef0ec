-- Finds cases by the digits of their case number. The caller then reads them under the usual policies.
CREATE FUNCTION find_by_case_number(digits bigint) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE STRICT SECURITY DEFINER ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT p.return_id FROM public.planned_return p
    WHERE ('x' || right(p.case_ref::text, 10))::bit(40)::bigint % 1000000000000 = digits;
END $$;
REVOKE ALL ON FUNCTION find_by_case_number FROM PUBLIC;
GRANT EXECUTE ON FUNCTION find_by_case_number TO intake_acts;
