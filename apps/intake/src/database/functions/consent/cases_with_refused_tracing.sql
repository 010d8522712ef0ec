-- Lists the open cases that still ask for family tracing, although the person has refused it on a linked case.
CREATE FUNCTION cases_with_refused_tracing() RETURNS TABLE (case_ref uuid, organisation text)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY WITH tracing AS MATERIALIZED (
      SELECT p.return_id, p.case_ref, p.organisation
      FROM public.planned_return p
        JOIN public.return_revision v USING (return_id, revision)
      WHERE p.return_id IN (
          SELECT m.other_return_id
          FROM public.service_choice c
            JOIN public.matched_person m USING (return_id)
          WHERE c.service = 'SV-15' AND c.choice <> 'accepted'
        )
        AND p.state NOT IN ('refused', 'closed')
        AND 'SV-15' = ANY (v.added_services)
    )
    SELECT t.case_ref, t.organisation FROM tracing t WHERE EXISTS (SELECT FROM public.tracing_refusals(t.return_id));
END $$;
REVOKE ALL ON FUNCTION cases_with_refused_tracing FROM PUBLIC;
GRANT EXECUTE ON FUNCTION cases_with_refused_tracing TO intake_worker;
