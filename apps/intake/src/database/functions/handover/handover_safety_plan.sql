-- Returns the newest written safety plan to the lead partner, if the person consents to sharing their history (CN-04).
-- The service releases only the notes that were written for that partner.
CREATE FUNCTION handover_safety_plan(of_return uuid) RETURNS TABLE ("evidenceId" uuid, sealed bytea)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT e.evidence_id, e.sealed_text
    FROM public.evidence e
    WHERE e.return_id = of_return
      AND e.kind = 'EV-02'
      AND e.sealed_text IS NOT NULL
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
      AND public.is_handed_over(of_return)
      AND (SELECT f."historyConsented" FROM public.handover_facts(of_return) f)
    ORDER BY e.revision DESC
    LIMIT 1;
END $$;
REVOKE ALL ON FUNCTION handover_safety_plan FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_safety_plan TO intake_acts;
