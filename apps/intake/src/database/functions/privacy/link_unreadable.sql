-- Restores, after a rebuild of the blind index, the links of people erased since the dump.
-- Returns the cases where it is unclear which person was shared.
CREATE FUNCTION link_unreadable(persons uuid[]) RETURNS SETOF uuid
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.is_index_lost() THEN
    RAISE EXCEPTION 'The blind index is there' USING ERRCODE = 'insufficient_privilege';
  END IF;
  RETURN QUERY WITH
      pair AS (
        SELECT n.return_id, n.person_ref,
          gone.person_ref AS erased_ref,
          (SELECT count(*) FROM public.person x WHERE x.return_id IN (n.return_id, gone.return_id)) = 2 AS is_plain
        FROM public.person gone
          JOIN public.earlier_file f ON gone.return_id IN (f.return_id, f.earlier_id) AND NOT f.by_name
          JOIN public.person n
            ON n.return_id = CASE gone.return_id
              WHEN f.return_id THEN f.earlier_id
              ELSE f.return_id
            END
            AND n.erased_at IS NULL
        WHERE gone.person_ref = ANY (persons)
          AND NOT EXISTS (
            SELECT FROM public.person a,
              public.person b,
              public.person_pair w
            WHERE a.return_id = gone.return_id
              AND b.return_id = n.return_id
              AND w.person_ref = least(a.person_ref, b.person_ref)
              AND w.other_ref = greatest(a.person_ref, b.person_ref)
          )
      ),
      linked AS (
        INSERT INTO public.erased_link (person_ref, erased_ref)
        SELECT a.person_ref, a.erased_ref FROM pair a WHERE a.is_plain
        ON CONFLICT DO NOTHING
      )
    SELECT DISTINCT p.case_ref
    FROM pair a
      JOIN public.planned_return p USING (return_id)
    WHERE NOT a.is_plain;
  INSERT INTO public.erased_link (person_ref, erased_ref)
  SELECT w.person_ref, w.other_ref FROM public.person_pair w WHERE w.other_ref = ANY (persons)
  UNION
  SELECT w.other_ref, w.person_ref FROM public.person_pair w WHERE w.person_ref = ANY (persons)
  ON CONFLICT DO NOTHING;
  -- An old dump may have no pairs, so they are derived from the rebuilt index.
  INSERT INTO public.person_pair (person_ref, other_ref)
  SELECT DISTINCT least(x.person_ref, y.person_ref), greatest(x.person_ref, y.person_ref)
  FROM public.person_token x
    JOIN public.person_token y ON y.token = x.token AND y.return_id <> x.return_id AND y.identifying
  WHERE x.return_id = ANY (SELECT f.return_id FROM public.earlier_file f WHERE NOT f.by_name) AND x.identifying AND x.token >= 0
  ORDER BY 1, 2
  ON CONFLICT DO NOTHING;
  PERFORM public.index_erased_links(persons || ARRAY(SELECT l.person_ref FROM public.erased_link l WHERE l.erased_ref = ANY (persons)));
END $$;
REVOKE ALL ON FUNCTION link_unreadable FROM PUBLIC;
GRANT EXECUTE ON FUNCTION link_unreadable TO intake_worker;
