-- Records when a return joined its family group. An earlier separation does not apply to it.
CREATE FUNCTION stamp_joining() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.joined_at := public.guard_now();
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION stamp_joining FROM PUBLIC;
