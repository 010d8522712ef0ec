-- Whether this consent of a person on this return counts.
CREATE FUNCTION is_consent_valid(of_return uuid, of_person uuid, of_code text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.consent k WHERE k.return_id = of_return AND k.person_ref = of_person AND k.code = of_code)
  AND EXISTS (SELECT FROM public.consent_status(of_person, of_code) s WHERE s.status = 'given');
END $$;
REVOKE ALL ON FUNCTION is_consent_valid FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_consent_valid TO intake_acts;
