-- Records the people on returns whom this referral may concern, for intake to score. Only the system may ask.
CREATE FUNCTION find_returns_of_referral(of_referral uuid) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.referral_match (referral_id, return_id, person_ref, case_ref, authority, person_role, found_at)
  SELECT c.*, public.guard_now() FROM public.referral_candidate c WHERE c.referral_id = of_referral AND public.is_system() ORDER BY 3
  ON CONFLICT DO NOTHING;
END $$;
REVOKE ALL ON FUNCTION find_returns_of_referral FROM PUBLIC;
GRANT EXECUTE ON FUNCTION find_returns_of_referral TO intake_acts, intake_projections, intake_worker;
