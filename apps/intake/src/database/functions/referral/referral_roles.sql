-- Lists the caller's roles that count on a referral. Its counterpart is rolesOnReferral in referral/access/referral-roles.ts.
CREATE FUNCTION referral_roles(of_referral uuid, keeper text) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  is_own boolean := keeper = current_setting('app.organisation', true);
BEGIN
  RETURN ARRAY(
    SELECT held
    FROM unnest(string_to_array(current_setting('app.roles', true), ',')) AS held
    WHERE CASE
      WHEN held = 'monitor' THEN NOT is_own
      WHEN is_own AND held IN ('identifier', 'dpo') THEN true
      WHEN is_own AND held IN ('representative', 'guardian') THEN false
      ELSE EXISTS (
        SELECT FROM public.referral_access a
        WHERE a.referral_id = of_referral AND a.user_id = current_setting('app.user_id', true) AND a.role = held AND a.ended_at IS NULL
      )
    END
  );
END $$;
REVOKE ALL ON FUNCTION referral_roles FROM PUBLIC;
GRANT EXECUTE ON FUNCTION referral_roles TO intake_acts;
