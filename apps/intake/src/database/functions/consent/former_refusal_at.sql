-- Returns the time of the latest of refusals_of_former_entry().
CREATE FUNCTION former_refusal_at(of_person uuid, of_code text) RETURNS timestamptz
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT max(said_at) FROM public.refusals_of_former_entry(of_person, of_code));
END $$;
REVOKE ALL ON FUNCTION former_refusal_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION former_refusal_at TO intake_acts;
