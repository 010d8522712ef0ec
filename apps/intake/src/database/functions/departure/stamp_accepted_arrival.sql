-- Records when intake learned that the partner accepted an arrival time.
CREATE FUNCTION stamp_accepted_arrival() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NEW.accepted_arrival_at IS DISTINCT FROM OLD.accepted_arrival_at THEN
    NEW.hour_heard_at := public.guard_now();
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION stamp_accepted_arrival FROM PUBLIC;
