-- Whether a traveller refused or withdrew consent, on this or a linked case, and no consent record (EV-12) of a later day answers it.
CREATE FUNCTION is_consent_missing(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.is_consent_missing_within(of_return) OR EXISTS (SELECT FROM public.refusing_on_linked_cases(of_return));
END $$;
REVOKE ALL ON FUNCTION is_consent_missing FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_consent_missing TO intake_acts;
