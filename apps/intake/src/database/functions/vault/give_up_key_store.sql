-- Lets the database owner declare the key store lost. This counts as a restore and suspends every authority.
CREATE FUNCTION give_up_key_store() RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.key_store
  SET mark = NULL,
    given_up_at = now();
  DELETE FROM public.database_copy;
END $$;
REVOKE ALL ON FUNCTION give_up_key_store FROM PUBLIC;
