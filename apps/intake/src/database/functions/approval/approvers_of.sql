-- Lists everyone who approved or re-confirmed this return and has not retracted it.
CREATE FUNCTION approvers_of(of_return uuid) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT d.decided_by
    FROM public.decision d
    WHERE d.return_id = of_return AND d.outcome = 'approve' AND NOT public.is_retracted(of_return, d.act_id)
    UNION
    SELECT a.confirmed_by
    FROM public.approval a
    WHERE a.return_id = of_return AND a.confirmed_by IS NOT NULL AND NOT public.is_retracted(of_return, a.act_id)
  );
END $$;
REVOKE ALL ON FUNCTION approvers_of FROM PUBLIC;
