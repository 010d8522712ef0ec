-- Refuses a departure whose journey has blocking conditions. It fires after the departure guard, which locks the party.
CREATE FUNCTION refuse_uncleared_journey() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  obstacles text[] := public.journey_obstacles(NEW.return_id, NEW.journey_id, NEW.departed_at) || public.arrival_obstacles(
    NEW.return_id, NEW.journey_id
  );
BEGIN
  IF cardinality(obstacles) > 0 THEN
    RAISE EXCEPTION 'The departure is not cleared: %', array_to_string(obstacles, ', ')
      USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_cleared';
  END IF;
  NEW.scheduled_arrival_at := (
    SELECT j.arrives_at FROM public.journey j WHERE j.journey_id = NEW.journey_id ORDER BY j.version DESC LIMIT 1
  );
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_uncleared_journey FROM PUBLIC;
