-- Returns the guards' clock, which neither a long transaction nor a caller can shift. Only the owner can set the offset, for tests.
CREATE FUNCTION guard_now() RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN clock_timestamp() + (SELECT c."offset" FROM public.guard_clock c);
END $$;
REVOKE ALL ON FUNCTION guard_now FROM PUBLIC;
GRANT EXECUTE ON FUNCTION guard_now TO intake_acts, intake_projections, intake_worker;
