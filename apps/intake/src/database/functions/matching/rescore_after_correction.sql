-- Has a person's matches scored again when their identity changes.
CREATE FUNCTION rescore_after_correction() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.identity_match m
  SET is_scored = false
  WHERE (m.person_ref = NEW.person_ref OR m.other_ref = NEW.person_ref)
    AND (SELECT count(*) FROM public.person_identity i WHERE i.person_ref IN (m.person_ref, m.other_ref)) = 2;
  UPDATE public.referral_match m SET is_due = true WHERE m.person_ref = NEW.person_ref;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION rescore_after_correction FROM PUBLIC;
