-- Lists the linked cases on which the given person is the principal.
CREATE FUNCTION principal_cases_of(of_return uuid, of_person uuid) RETURNS TABLE (file_id uuid, person_ref uuid)
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT f.file_id, b.person_ref
    FROM
      (
        SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
        UNION
        SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return
      ) f (file_id)
      JOIN public.person b ON b.return_id = f.file_id AND b.role = 'principal' AND b.left_at IS NULL
      JOIN public.person_token y ON y.return_id = f.file_id AND y.person_ref = b.person_ref AND y.identifying
      JOIN public.person_token x ON x.return_id = of_return AND x.person_ref = of_person AND x.token = y.token AND x.identifying;
END $$;
REVOKE ALL ON FUNCTION principal_cases_of FROM PUBLIC;
