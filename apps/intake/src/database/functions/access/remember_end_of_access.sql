-- Keeps the time at which access last ended when it is granted again.
CREATE FUNCTION remember_end_of_access() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.last_ended_at := greatest(OLD.last_ended_at, OLD.ended_at);
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION remember_end_of_access FROM PUBLIC;
