-- Serialises the writers of a case's plans, so that together they stay within the ceiling. It also freezes the funding terms and schedules
-- an alert check. An erasure waits for the writer.
CREATE FUNCTION lock_reintegration(of_return uuid) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  facts jsonb;
BEGIN
  IF NOT public.reintegration_sides(of_return, current_setting('app.organisation', true)) && '{partner,authority}' THEN
    RETURN;
  END IF;
  PERFORM FROM public.planned_return p WHERE p.return_id = of_return FOR KEY SHARE;
  facts := public.reintegration_facts(of_return);
  INSERT INTO public.reintegration_case AS r (return_id, terms, check_at)
  VALUES (of_return, nullif(facts -> 'terms', 'null'), 'epoch')
  ON CONFLICT (return_id) DO UPDATE SET terms = coalesce(r.terms, excluded.terms), check_at = 'epoch', has_work = true;
END $$;
REVOKE ALL ON FUNCTION lock_reintegration FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lock_reintegration TO intake_acts;
