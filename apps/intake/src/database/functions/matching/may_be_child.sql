-- Whether a traveller is a child or of doubtful age, for identity matching. Intake's mayBeChild() gives the same answer.
CREATE FUNCTION may_be_child(who uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.person n
      JOIN public.planned_return p USING (return_id)
      JOIN public.return_revision v USING (return_id, revision)
      CROSS JOIN jsonb_array_elements(v.persons) coded
    WHERE n.person_ref = who
      AND coded ->> 'personRef' = who::text
      AND (
        coded ->> 'ageBand' IN ('0-11', '12-15', '16-17', 'under-18', 'unknown')
        OR CASE n.role WHEN 'principal' THEN v.facts ->> 'isChild' ELSE coded ->> 'countsAsChild' END = 'yes'
      )
  );
END $$;
REVOKE ALL ON FUNCTION may_be_child FROM PUBLIC;
GRANT EXECUTE ON FUNCTION may_be_child TO intake_worker;
