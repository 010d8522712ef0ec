-- Records the key store's digest at the first start, and returns whether the given one matches.
CREATE FUNCTION note_key_store(given text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.key_store SET mark = given WHERE mark IS NULL;
  RETURN EXISTS (SELECT FROM public.key_store WHERE mark = given);
END $$;
REVOKE ALL ON FUNCTION note_key_store FROM PUBLIC;
GRANT EXECUTE ON FUNCTION note_key_store TO intake_worker;
