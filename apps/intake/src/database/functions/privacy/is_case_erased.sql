-- Monitors and lawyers cannot read erasures, but their copy of a decision must not present an erased fact as an unknown one.
CREATE FUNCTION is_case_erased(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.erasure e WHERE e.return_id = of_return AND e.part = 'file' AND e.contents_erased_at IS NOT NULL);
END $$;
REVOKE ALL ON FUNCTION is_case_erased FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_case_erased TO intake_acts;
