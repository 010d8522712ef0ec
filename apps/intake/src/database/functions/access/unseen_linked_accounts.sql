-- Tells an operator which of the accounts they linked have never signed in.
CREATE FUNCTION unseen_linked_accounts(link text) RETURNS text[]
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT l.user_id
    FROM public.account_person l
    WHERE l.person = link
      AND l.person LIKE 'link:%'
      AND public.app_has_role('operator')
      AND NOT EXISTS (SELECT FROM public.account a WHERE a.user_id = l.user_id)
    ORDER BY l.user_id
  );
END $$;
REVOKE ALL ON FUNCTION unseen_linked_accounts FROM PUBLIC;
GRANT EXECUTE ON FUNCTION unseen_linked_accounts TO intake_acts;
