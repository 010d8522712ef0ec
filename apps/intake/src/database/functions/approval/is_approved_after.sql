-- Whether a later approval answers a refusal or question. It needs two valid signatures, or one on which the person has departed.
CREATE FUNCTION is_approved_after(of_return uuid, of_revision integer, of_attempt integer) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.approval a
    WHERE a.return_id = of_return
      AND (a.decision_revision, a.attempt) > (of_revision, of_attempt)
      AND (
        EXISTS (
          SELECT FROM public.decision d
          WHERE d.return_id = of_return AND d.revision = a.decision_revision AND d.attempt = a.attempt AND d.step = 'second'
        )
        OR EXISTS (
          SELECT FROM public.departure x
          WHERE x.return_id = of_return AND x.approval_id = a.approval_id AND NOT public.is_retracted(of_return, x.act_id)
        )
      )
      AND NOT EXISTS (
        SELECT FROM public.decision d
        WHERE d.return_id = of_return
          AND d.revision = a.decision_revision
          AND d.attempt = a.attempt
          AND public.is_retracted(of_return, d.act_id)
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_approved_after FROM PUBLIC;
