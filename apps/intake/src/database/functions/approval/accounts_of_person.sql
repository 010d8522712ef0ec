-- Lists all accounts known to belong to the same person, including the given one.
CREATE FUNCTION accounts_of_person(account text) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    WITH RECURSIVE same(user_id) AS (
      SELECT account
      UNION
      SELECT b.user_id
      FROM same s
        JOIN public.account_person a USING (user_id)
        JOIN public.account_person b USING (person)
    )
    SELECT s.user_id
    FROM same s
  );
END $$;
REVOKE ALL ON FUNCTION accounts_of_person FROM PUBLIC;
