-- Whether evidence of these kinds was retracted or contradicted after a revision, rather than merely expiring.
CREATE FUNCTION is_disputed_since(of_return uuid, of_revision integer, kinds text[]) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.evidence e
      LEFT JOIN public.evidence_retraction t USING (return_id, evidence_id)
    WHERE e.return_id = of_return
      AND e.kind = ANY (kinds)
      AND (t.revision > of_revision OR e.revision > of_revision AND e.outcome <> 'favourable')
  );
END $$;
REVOKE ALL ON FUNCTION is_disputed_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_disputed_since TO intake_acts, intake_projections, intake_worker;
