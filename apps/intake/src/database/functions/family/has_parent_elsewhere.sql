-- Whether a child is said to travel with a parent, but no plausible parent or carer is on the same return.
CREATE FUNCTION has_parent_elsewhere(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.return_revision v
      JOIN public.planned_return p USING (return_id, revision)
    WHERE v.return_id = of_return
      AND v.facts ->> 'childSituation' = 'with-parent'
      AND NOT EXISTS (
        SELECT FROM jsonb_array_elements(v.persons) x (person)
        WHERE x.person ->> 'role' = 'accompanying'
          AND x.person ->> 'relation' IN ('parent', 'mother', 'father', 'carer')
          AND x.person ->> 'ageBand' IN ('18-20', '21-29', '30-59', '60-plus')
          AND (
            x.person ->> 'ageBand' = '18-20'
            AND v.facts ->> 'ageBand' IN ('12-15', '16-17', '18-20')
            OR x.person ->> 'ageBand' IN ('18-20', '21-29')
            AND v.facts ->> 'ageBand' IN ('21-29', '30-59', '60-plus')
          ) IS NOT TRUE
      )
  );
END $$;
REVOKE ALL ON FUNCTION has_parent_elsewhere FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_parent_elsewhere TO intake_acts;
