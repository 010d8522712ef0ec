-- Replaces an erased person's links to other cases with running numbers.
-- Their refusals keep counting there, but no name leads to the erased case.
CREATE FUNCTION link_erased(of_return uuid) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  erased CONSTANT uuid[] := ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.erased_at IS NOT NULL);
  linked uuid[];
BEGIN
  IF erased = '{}' THEN
    RETURN;
  END IF;
  DELETE FROM public.refusal_told t WHERE t.person_ref = ANY (erased);
  -- A link between two erased people is no longer needed.
  WITH ended AS (DELETE FROM public.erased_link l WHERE l.person_ref = ANY (erased) RETURNING l.token)
  DELETE FROM public.person_token t
  WHERE t.token = ANY (ARRAY(SELECT x.token FROM ended x));
  DELETE FROM public.person_pair w WHERE w.person_ref = ANY (erased) OR w.other_ref = ANY (erased);
  WITH fresh AS (
    INSERT INTO public.erased_link (person_ref, erased_ref)
    SELECT DISTINCT y.person_ref, x.person_ref
    FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
    WHERE x.return_id = of_return AND x.person_ref = ANY (erased) AND x.identifying AND x.token >= 0
    ON CONFLICT DO NOTHING
    RETURNING person_ref
  )
  SELECT array_agg(f.person_ref)
  INTO linked
  FROM fresh f;
  IF linked IS NOT NULL THEN
    PERFORM public.index_erased_links(linked);
  END IF;
END $$;
REVOKE ALL ON FUNCTION link_erased FROM PUBLIC;
