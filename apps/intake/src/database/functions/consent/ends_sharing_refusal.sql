-- Whether this consent is the first to end a refusal to share on its case. Monitors are then alerted (AL-35).
CREATE FUNCTION ends_sharing_refusal(of_consent uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.consent yes
      CROSS JOIN public.sharing_refusals(yes.person_ref, yes.code) said
    WHERE yes.consent_id = of_consent
      AND yes.code IN ('CN-02', 'CN-03', 'CN-04')
      AND public.is_own_or_invited(yes.return_id)
      AND ARRAY[of_consent] = ARRAY(
        SELECT k.consent_id
        FROM public.consent k
        WHERE k.person_ref = yes.person_ref
          AND k.code = yes.code
          AND k.given
          AND k.at > said.at
          AND (
            k.vouched
            OR sha256(uuid_send(k.consent_id) || uuid_send(said.act_id)) = ANY (k.checked_against)
            OR (SELECT t.recorded_at FROM public.act t WHERE t.act_id = k.act_id) < (
              SELECT t.recorded_at FROM public.act t WHERE t.act_id = said.act_id
            )
          )
      )
  );
END $$;
REVOKE ALL ON FUNCTION ends_sharing_refusal FROM PUBLIC;
GRANT EXECUTE ON FUNCTION ends_sharing_refusal TO intake_acts;
