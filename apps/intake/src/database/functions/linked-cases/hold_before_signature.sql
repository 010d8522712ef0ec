-- Links cases again before a signature, approval or departure, because simultaneous registrations do not see each other.
CREATE FUNCTION hold_before_signature() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  PERFORM public.link_and_hold_cases(ARRAY[NEW.return_id]);
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION hold_before_signature FROM PUBLIC;
