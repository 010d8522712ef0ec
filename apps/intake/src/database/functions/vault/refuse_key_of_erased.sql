-- Refuses a new key for an erased case, because no erasure would remain to destroy it.
CREATE FUNCTION refuse_key_of_erased() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT FROM fresh f
      JOIN public.erasure e USING (return_id)
    WHERE e.part = 'file' AND e.contents_erased_at IS NOT NULL
  ) THEN
    RAISE EXCEPTION 'Nothing is sealed on an erased case' USING ERRCODE = 'check_violation', CONSTRAINT = 'case_key_not_erased';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_key_of_erased FROM PUBLIC;
