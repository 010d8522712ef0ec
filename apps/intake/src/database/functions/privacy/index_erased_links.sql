-- Adds the running numbers of erased links to the blind index.
CREATE FUNCTION index_erased_links(persons uuid[]) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.person_token (token, return_id, person_ref, identifying)
  SELECT l.token, n.return_id, n.person_ref, true
  FROM public.erased_link l
    JOIN public.person n ON n.person_ref = ANY (ARRAY[l.person_ref, l.erased_ref])
  WHERE l.person_ref = ANY (persons)
  ON CONFLICT DO NOTHING;
END $$;
REVOKE ALL ON FUNCTION index_erased_links FROM PUBLIC;
