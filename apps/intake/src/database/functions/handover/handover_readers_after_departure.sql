-- Lists the partners that read the handover of a case with a departure, so that they delete their copies when it is erased.
CREATE FUNCTION handover_readers_after_departure(of_return uuid) RETURNS TABLE (organisation text)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT e.organisation
    FROM public.planned_return p
      JOIN public.audit_entry e ON e.subject = p.case_ref::text
    WHERE p.return_id = of_return
      AND (
        e.action = 'handover.read'
        AND e.detail ->> 'outcome' = 'read'
        OR e.detail ->> 'purpose' = 'emergency'
        AND array_to_string(e.roles, ',') LIKE '%partner-%'
      )
      AND EXISTS (SELECT FROM public.departure d WHERE d.return_id = of_return);
END $$;
REVOKE ALL ON FUNCTION handover_readers_after_departure FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_readers_after_departure TO intake_worker;
