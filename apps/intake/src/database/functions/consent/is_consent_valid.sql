-- Whether a person's newest statement gives this consent, and no linked refusal, changed fact or missing guardian overrides it.
CREATE FUNCTION is_consent_valid(of_return uuid, of_person uuid, of_code text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN coalesce(
    (
      SELECT c.given
      FROM public.consent c
      WHERE c.return_id = of_return AND c.person_ref = of_person AND c.code = of_code
      ORDER BY c.at DESC, c.given
      LIMIT 1
    ),
    false
  )
  AND NOT public.is_refused_elsewhere(of_return, of_person, of_code)
  AND public.sharing_withdrawn_by_fact_at(of_person, of_code) IS NULL
  AND NOT public.awaits_guardian(of_person, of_code);
END $$;
REVOKE ALL ON FUNCTION is_consent_valid FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_consent_valid TO intake_acts;
