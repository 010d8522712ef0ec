-- Records the current revision on a choice of service.
CREATE FUNCTION stamp_choice() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT p.revision INTO NEW.revision FROM public.planned_return p WHERE p.return_id = NEW.return_id;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION stamp_choice FROM PUBLIC;
