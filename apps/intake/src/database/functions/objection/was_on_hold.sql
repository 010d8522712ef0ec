-- Whether an approval was suspended, or waiting for a review, at a given time.
-- A letter handed over then gives no reasons and starts no objection period.
CREATE FUNCTION was_on_hold(of_return uuid, of_revision integer, of_attempt integer, at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.return_revision v
    WHERE v.return_id = of_return
      AND v.revision > of_revision
      AND v.recorded_at < at
      AND NOT EXISTS (
        SELECT FROM public.approval b
          LEFT JOIN public.act t USING (return_id, act_id)
        WHERE b.return_id = of_return AND b.revision >= v.revision AND coalesce(t.recorded_at, b.recorded_at) <= at
      )
  )
  OR EXISTS (
    SELECT FROM public.approval a
      JOIN public.approval_suspension s USING (return_id, approval_id)
    WHERE a.return_id = of_return
      AND a.decision_revision = of_revision
      AND a.attempt = of_attempt
      AND s.suspended_at < at
      AND NOT EXISTS (
        SELECT FROM public.approval b
          JOIN public.act t USING (return_id, act_id)
        WHERE b.return_id = of_return AND b.seq > a.seq AND t.recorded_at <= at
      )
  );
END $$;
REVOKE ALL ON FUNCTION was_on_hold FROM PUBLIC;
GRANT EXECUTE ON FUNCTION was_on_hold TO intake_acts;
