-- Lists the partners that read the handover, or read an identity in an emergency. They are notified when to delete their copies.
CREATE FUNCTION handover_readers(of_return uuid, of_persons uuid[]) RETURNS TABLE (organisation text)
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
      AND (of_persons IS NULL OR e.recorded_at >= (SELECT min(n.added_at) FROM public.person n WHERE n.person_ref = ANY (of_persons)))
      AND public.is_own_or_invited(of_return);
END $$;
REVOKE ALL ON FUNCTION handover_readers FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_readers TO intake_acts;
