-- Records that a deleted row no longer needs its key. The trigger's argument names the column that holds the key's id.
CREATE FUNCTION release_key() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  EXECUTE format('INSERT INTO public.released_key (key_id) VALUES (($1).%I) ON CONFLICT DO NOTHING', tg_argv[0]) USING old;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION release_key FROM PUBLIC;
