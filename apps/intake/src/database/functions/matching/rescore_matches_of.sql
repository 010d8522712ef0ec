-- Queues a person's matches with other cases and with referrals for rescoring.
CREATE FUNCTION rescore_matches_of(who uuid) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.identity_match m
  SET is_scored = false
  WHERE (m.person_ref = who OR m.other_ref = who)
    AND (SELECT count(*) FROM public.person_identity i WHERE i.person_ref IN (m.person_ref, m.other_ref)) = 2;
  UPDATE public.referral_match m SET is_due = true WHERE m.person_ref = who;
END $$;
REVOKE ALL ON FUNCTION rescore_matches_of FROM PUBLIC;
