-- When the last link of a return is erased, the facts copied from the referral stay and become the return's own.
CREATE FUNCTION release_filled_facts() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  DELETE FROM public.referral_fill f
  WHERE f.return_id = OLD.return_id
    AND NOT EXISTS (SELECT FROM public.referral_match m WHERE m.return_id = OLD.return_id AND m.status = 'linked');
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION release_filled_facts FROM PUBLIC;
