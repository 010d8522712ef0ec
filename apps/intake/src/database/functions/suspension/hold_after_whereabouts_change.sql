-- Applies hold_for_whereabouts() after a row that can change what is known about where the person is.
CREATE FUNCTION hold_after_whereabouts_change() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_whereabouts(NEW.return_id);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_after_whereabouts_change FROM PUBLIC;
