-- Queues a person's matches for rescoring when their identity changes.
CREATE FUNCTION rescore_after_correction() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.rescore_matches_of(NEW.person_ref);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION rescore_after_correction FROM PUBLIC;
