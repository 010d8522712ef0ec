-- Whether the return was refused after the last signature of this decision. The approval then cannot be re-confirmed.
CREATE FUNCTION is_refused_since(of_return uuid, of_revision integer, of_attempt integer) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.decision d
    WHERE d.return_id = of_return
      AND d.outcome = 'refuse'
      AND d.decided_at > (
        SELECT max(s.decided_at)
        FROM public.decision s
        WHERE s.return_id = of_return AND s.revision = of_revision AND s.attempt = of_attempt AND s.outcome = 'approve'
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_refused_since FROM PUBLIC;
