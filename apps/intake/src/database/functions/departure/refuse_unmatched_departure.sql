-- Refuses departures while identities wait to be re-indexed. A later hold can suspend a signature, but cannot undo a departure.
CREATE FUNCTION refuse_unmatched_departure() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (SELECT FROM public.person_to_index) THEN
    RAISE EXCEPTION 'Not every name on file is compared yet' USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_matched';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unmatched_departure FROM PUBLIC;
