-- Whether an accompanying person is not known to be a child, and so may be a parent.
CREATE FUNCTION has_adult_along(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.return_revision v
      JOIN public.planned_return p USING (return_id, revision)
      CROSS JOIN LATERAL jsonb_array_elements(v.persons) x (person)
    WHERE v.return_id = of_return
      AND x.person ->> 'role' = 'accompanying'
      AND coalesce(x.person ->> 'ageBand', '') NOT IN ('0-11', '12-15', '16-17', 'under-18')
  );
END $$;
REVOKE ALL ON FUNCTION has_adult_along FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_adult_along TO intake_acts;
