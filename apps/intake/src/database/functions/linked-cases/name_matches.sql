-- Lists pairs of returns whose people share a name where one has no birth year.
CREATE FUNCTION name_matches(ids uuid[]) RETURNS TABLE (mine uuid, other uuid)
LANGUAGE plpgsql STABLE ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT x.return_id, y.return_id
    FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> x.return_id
    WHERE x.return_id = ANY (ids) AND y.undated
    UNION
    SELECT x.return_id, y.return_id
    FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> x.return_id
    WHERE x.return_id = ANY (ids) AND x.undated;
END $$;
REVOKE ALL ON FUNCTION name_matches FROM PUBLIC;
