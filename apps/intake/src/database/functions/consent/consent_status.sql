-- Decides whether a person's consent counts. The consent list, the guards, the handover and the deletion notices all read this.
-- Returns no row if the person has made no statement. `status` is `given`, `refused`, or one of the notes in person/consent-facts.ts.
-- `at` is the time of the statement on this case, so it never reveals when the person refused elsewhere. `causes` are the actions that
-- keep the consent from counting.
CREATE FUNCTION consent_status(of_person uuid, of_code text) RETURNS TABLE (status text, at timestamptz, causes uuid[])
LANGUAGE plpgsql STABLE SECURITY DEFINER ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  refusal record;
  latest public.consent;
BEGIN
  SELECT max(r.said_at) FILTER (WHERE r.source = 'own') AS own_at, max(r.said_at) FILTER (WHERE r.source = 'former-entry') AS former_at,
    array_agg(r.said_in) AS acts
  INTO refusal
  FROM public.active_refusals(of_person, of_code) r;
  SELECT k.* INTO latest FROM public.consent k WHERE k.person_ref = of_person AND k.code = of_code AND k.given ORDER BY k.at DESC LIMIT 1;
  IF refusal.own_at IS NOT NULL THEN
    RETURN QUERY VALUES ('refused', refusal.own_at, refusal.acts);
  ELSIF refusal.former_at IS NOT NULL THEN
    RETURN QUERY VALUES ('of-former-entry', refusal.former_at, refusal.acts);
  ELSIF refusal.acts IS NOT NULL THEN
    RETURN QUERY VALUES ('refused-on-linked-case', latest.at, refusal.acts);
  ELSIF latest.at IS NULL THEN
    RETURN;
  ELSIF of_code = 'CN-01' AND of_person IN (SELECT public.refusing_on_linked_cases(latest.return_id)) THEN
    RETURN QUERY VALUES ('refused-on-linked-case', latest.at, '{}'::uuid[]);
  ELSIF public.awaits_guardian(of_person, of_code) THEN
    RETURN QUERY VALUES ('needs-guardian', latest.at, ARRAY[latest.act_id]);
  ELSE
    RETURN QUERY VALUES ('given', latest.at, '{}'::uuid[]);
  END IF;
END $$;
REVOKE ALL ON FUNCTION consent_status FROM PUBLIC;
GRANT EXECUTE ON FUNCTION consent_status TO intake_acts;
