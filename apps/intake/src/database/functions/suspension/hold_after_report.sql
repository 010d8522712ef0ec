-- Applies hold_for_danger() to a partner's report.
CREATE FUNCTION hold_after_report() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_danger(NEW.return_id, NEW.version);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_after_report FROM PUBLIC;
