-- Whether a linked case records the principal as an adult.
CREATE FUNCTION is_adult_elsewhere(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.accompanying_cases(of_return) f
    WHERE f.coded ->> 'ageBand' IN ('18-20', '21-29', '30-59', '60-plus') AND NOT f.coded ? 'countsAsChild'
  )
  OR EXISTS (
    SELECT FROM public.principal_cases(of_return) f
      JOIN public.planned_return p ON p.return_id = f.file_id
      JOIN public.return_revision v USING (return_id, revision)
    WHERE v.facts ->> 'isChild' = 'no'
  );
END $$;
REVOKE ALL ON FUNCTION is_adult_elsewhere FROM PUBLIC;
