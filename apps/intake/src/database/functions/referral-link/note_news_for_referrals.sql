-- Marks the matches of a return whose state or journey changed, so that intake notifies their referrals.
CREATE FUNCTION note_news_for_referrals() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.referral_match m SET has_news = true WHERE m.return_id = NEW.return_id AND m.status IN ('open', 'linked');
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION note_news_for_referrals FROM PUBLIC;
