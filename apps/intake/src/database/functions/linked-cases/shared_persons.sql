-- Lists the people on this return who share an identifying token with someone on another.
CREATE FUNCTION shared_persons(of_return uuid) RETURNS TABLE (here uuid, there uuid, file_id uuid, as_principals boolean)
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT a.person_ref, b.person_ref, b.return_id, a.role = 'principal' AND b.role = 'principal'
    FROM public.person_token x
      JOIN public.person a ON a.person_ref = x.person_ref AND a.left_at IS NULL
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
      JOIN public.person b ON b.person_ref = y.person_ref AND b.left_at IS NULL
    WHERE x.return_id = of_return AND x.identifying;
END $$;
REVOKE ALL ON FUNCTION shared_persons FROM PUBLIC;
