-- Whether a first signature can no longer lead to an approval because of separation of duties.
CREATE FUNCTION is_proposer_barred(of_return uuid, of_revision integer, of_attempt integer) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT FROM public.approval a
    WHERE a.return_id = of_return AND a.decision_revision = of_revision AND a.attempt = of_attempt AND a.kind = 'decided'
  ) THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT FROM public.decision d
    WHERE d.return_id = of_return
      AND d.revision = of_revision
      AND d.attempt = of_attempt
      AND d.step = 'first'
      AND public.signatory_accounts(of_return, d.decided_by) && (
        public.barred_before_signature(of_return, d.act_id) || public.conflicting_accounts(of_return, of_revision, of_attempt, d.step)
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_proposer_barred FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_proposer_barred TO intake_acts, intake_projections, intake_worker;
