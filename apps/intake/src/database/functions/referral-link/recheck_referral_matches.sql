-- Queues a return to be filled from its referrals again after a revision, and matches it again when it resumes.
CREATE FUNCTION recheck_referral_matches() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.referral_match m SET is_due = true WHERE m.return_id = NEW.return_id AND (m.status = 'linked' OR m.has_retraction);
  IF OLD.state IN ('withdrawn', 'closed') THEN
    PERFORM public.find_referrals_of_returns(ARRAY[NEW.return_id]);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION recheck_referral_matches FROM PUBLIC;
