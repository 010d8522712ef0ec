-- Returns the expected key store digest. If there is none yet, it also returns a sample of people of all ages to test the store against.
CREATE FUNCTION known_key_store(OUT mark text, OUT was_given_up boolean, OUT person_refs uuid[]) RETURNS record
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT k.mark,
    k.given_up_at IS NOT NULL AND (k.mark IS NULL OR NOT EXISTS (SELECT FROM public.person_identity i WHERE i.changed_at > k.given_up_at))
  INTO STRICT mark, was_given_up
  FROM public.key_store k;
  person_refs := ARRAY(SELECT i.person_ref FROM public.person_identity i WHERE mark IS NULL ORDER BY md5(i.person_ref::text) LIMIT 5000);
END $$;
REVOKE ALL ON FUNCTION known_key_store FROM PUBLIC;
GRANT EXECUTE ON FUNCTION known_key_store TO intake_worker;
