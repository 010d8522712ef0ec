-- Whether a notification changed nothing: each of its parties already had a valid one, and nothing since called for another.
CREATE FUNCTION is_repeated_notification(n notified) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN n.told <@ ARRAY(
    SELECT party
    FROM public.notified earlier
      CROSS JOIN LATERAL unnest(earlier.told) party
    WHERE earlier.return_id = n.return_id
      AND (earlier.decision_revision, earlier.attempt) = (n.decision_revision, n.attempt)
      AND earlier.understood
      AND earlier.told_at < n.told_at
      AND NOT public.is_retracted(n.return_id, earlier.act_id)
      AND NOT public.was_on_hold(n.return_id, n.decision_revision, n.attempt, earlier.told_at)
      AND NOT EXISTS (SELECT FROM public.decision d WHERE d.return_id = n.return_id AND d.decided_at > earlier.told_at)
      AND NOT EXISTS (
        SELECT FROM public.approval_suspension s WHERE s.return_id = n.return_id AND s.suspended_at BETWEEN earlier.told_at AND n.told_at
      )
      AND NOT EXISTS (
        SELECT FROM public.notified u WHERE u.return_id = n.return_id AND NOT u.understood AND u.told_at BETWEEN earlier.told_at AND n.told_at
      )
      AND NOT EXISTS (
        SELECT FROM public.case_access c
        WHERE c.return_id = n.return_id AND c.role = party AND c.granted_at > earlier.told_at AND c.granted_at <= n.told_at
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_repeated_notification FROM PUBLIC;
