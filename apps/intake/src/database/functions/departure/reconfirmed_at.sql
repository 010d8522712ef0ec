-- Returns when the approval was last re-confirmed. It reads the case action, which uses the same clock as pre-departure checks.
CREATE FUNCTION reconfirmed_at(of_return uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT max(t.recorded_at)
    FROM public.approval a
      JOIN public.act t USING (return_id, act_id)
    WHERE a.return_id = of_return AND a.kind = 'reconfirmed'
  );
END $$;
REVOKE ALL ON FUNCTION reconfirmed_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reconfirmed_at TO intake_acts;
