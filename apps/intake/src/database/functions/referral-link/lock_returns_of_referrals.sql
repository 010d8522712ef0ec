-- Locks the returns that are linked to these referrals. Unless `links_only`, it also locks those that match or may match them.
-- An action on a return locks the return before its matches, so a referral must do the same. Only the system may ask.
CREATE FUNCTION lock_returns_of_referrals(ids uuid[], links_only boolean) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  concerned uuid[] := ARRAY(
    SELECT m.return_id FROM public.referral_match m WHERE m.referral_id = ANY (ids) AND (m.status = 'linked' OR NOT links_only)
  );
BEGIN
  IF NOT links_only THEN
    concerned := concerned || ARRAY(SELECT c.return_id FROM public.referral_candidate c WHERE c.referral_id = ANY (ids));
  END IF;
  PERFORM FROM public.planned_return p WHERE p.return_id = ANY (concerned) AND public.is_system() ORDER BY p.return_id FOR UPDATE;
END $$;
REVOKE ALL ON FUNCTION lock_returns_of_referrals FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lock_returns_of_referrals TO intake_acts, intake_projections, intake_worker;
