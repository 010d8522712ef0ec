-- Marks a retracted confirmation as `mistaken`, whichever message comes first, so that nothing counts it as an arrival.
-- A concern in it stays a report of danger.
CREATE FUNCTION apply_arrival_retraction() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NEW.kind = 'retracted' THEN
    UPDATE public.arrival_event e SET kind = 'mistaken'
    WHERE e.return_id = NEW.return_id
      AND e.kind = 'confirmed'
      AND e.version < NEW.version
      AND e.at = (NEW.detail ->> 'arrivedAt')::timestamptz;
  ELSIF EXISTS (
    SELECT FROM public.arrival_event e
    WHERE e.return_id = NEW.return_id
      AND e.kind = 'retracted'
      AND e.version > NEW.version
      AND (e.detail ->> 'arrivedAt')::timestamptz = NEW.at
  ) THEN
    NEW.kind := 'mistaken';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION apply_arrival_retraction FROM PUBLIC;
