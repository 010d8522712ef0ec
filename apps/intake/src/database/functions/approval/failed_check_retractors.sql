-- Lists accounts that retracted a failed pre-departure check, or a record that the decision was not understood.
-- They may not sign afterwards.
CREATE FUNCTION failed_check_retractors(of_return uuid) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT a.recorded_by
    FROM public.act a
    WHERE a.return_id = of_return
      AND a.retracts IN (
        SELECT c.act_id FROM public.recheck c WHERE c.return_id = of_return AND c.outcome = 'fails'
        UNION ALL
        SELECT n.act_id FROM public.notified n WHERE n.return_id = of_return AND NOT n.understood
      )
  );
END $$;
REVOKE ALL ON FUNCTION failed_check_retractors FROM PUBLIC;
