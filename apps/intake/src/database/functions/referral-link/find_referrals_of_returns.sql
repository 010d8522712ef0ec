-- Records the referrals that may concern somebody on these returns, for intake to score.
CREATE FUNCTION find_referrals_of_returns(ids uuid[]) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (SELECT FROM public.referral_token) THEN
    INSERT INTO public.referral_match (referral_id, return_id, person_ref, case_ref, authority, person_role, found_at)
    SELECT c.*, public.guard_now() FROM public.referral_candidate c WHERE c.return_id = ANY (ids) ORDER BY 1, 3
    ON CONFLICT DO NOTHING;
  END IF;
END $$;
REVOKE ALL ON FUNCTION find_referrals_of_returns FROM PUBLIC;
