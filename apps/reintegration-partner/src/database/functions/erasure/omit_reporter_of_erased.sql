-- Leaves the reporter's details out of a report that arrives after its case was erased.
CREATE FUNCTION omit_reporter_of_erased() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF EXISTS (SELECT FROM public.erased_case e WHERE e.case_ref = NEW.case_ref) THEN
    NEW.recorded_for := NULL;
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION omit_reporter_of_erased FROM PUBLIC;
