-- Whether the facts allow sharing the person's identity with the partner, but no valid consent (CN-02) is recorded.
CREATE FUNCTION lacks_consent_to_inform_partner(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
      JOIN public.person n USING (return_id)
    WHERE p.return_id = of_return
      AND v.facts ->> 'shareWithPartner' = 'yes'
      AND n.role = 'principal'
      AND n.left_at IS NULL
      AND NOT public.is_consent_valid(of_return, n.person_ref, 'CN-02')
  );
END $$;
REVOKE ALL ON FUNCTION lacks_consent_to_inform_partner FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lacks_consent_to_inform_partner TO intake_acts;
