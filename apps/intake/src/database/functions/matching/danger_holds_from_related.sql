-- Lists the danger holds on these returns that come from a report on a related case.
CREATE FUNCTION danger_holds_from_related(ids uuid[]) RETURNS uuid[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT s.stop_id
    FROM public.stop s
    WHERE s.return_id = ANY (ids)
      AND s.cause = 'not-safe'
      AND EXISTS (
        SELECT FROM public.related_cases(s.return_id) related (case_ref)
          JOIN public.planned_return p USING (case_ref)
          CROSS JOIN LATERAL (SELECT e.version FROM public.arrival_event e WHERE e.return_id = p.return_id UNION SELECT NULL) report
          CROSS JOIN LATERAL (SELECT a.act_id FROM public.act a WHERE a.return_id = p.return_id UNION SELECT NULL) ground
        WHERE public.danger_hold_id(s.return_id, p.return_id, report.version, ground.act_id) = s.stop_id
      )
  );
END $$;
REVOKE ALL ON FUNCTION danger_holds_from_related FROM PUBLIC;
