-- Lists the linked cases on which this return's principal is also the principal.
CREATE FUNCTION principal_cases(of_return uuid) RETURNS TABLE (file_id uuid, person_ref uuid)
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- OFFSET 0 keeps the lookup by key. Before `person` had statistics, a plain join read every principal in the database.
  RETURN QUERY SELECT b.return_id, b.person_ref
    FROM public.matched_person m
      JOIN public.person a ON a.return_id = of_return AND a.person_ref = m.person_ref AND a.role = 'principal' AND a.left_at IS NULL
      CROSS JOIN LATERAL (SELECT * FROM public.person x WHERE x.person_ref = m.other_ref OFFSET 0) b
    WHERE m.return_id = of_return AND m.is_certain AND b.role = 'principal' AND b.left_at IS NULL;
END $$;
REVOKE ALL ON FUNCTION principal_cases FROM PUBLIC;
