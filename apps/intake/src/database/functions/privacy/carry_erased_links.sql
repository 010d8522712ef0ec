-- Keeps an erased link when the person on the remaining case is removed and entered again.
CREATE FUNCTION carry_erased_links() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  linked uuid[];
BEGIN
  WITH carried AS (
    INSERT INTO public.erased_link (person_ref, erased_ref)
    SELECT DISTINCT f.person_ref, l.erased_ref
    FROM fresh f
      JOIN public.person_token t ON t.token = f.token AND t.return_id = f.return_id AND t.person_ref <> f.person_ref AND t.identifying
      JOIN public.erased_link l ON l.person_ref = t.person_ref
    WHERE f.identifying
    ON CONFLICT DO NOTHING
    RETURNING person_ref
  )
  SELECT array_agg(c.person_ref)
  INTO linked
  FROM carried c;
  IF linked IS NOT NULL THEN
    PERFORM public.index_erased_links(linked);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION carry_erased_links FROM PUBLIC;
