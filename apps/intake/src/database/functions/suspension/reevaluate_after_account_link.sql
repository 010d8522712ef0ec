-- Re-evaluates signatures when accounts are linked to one person.
CREATE FUNCTION reevaluate_after_account_link() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('linked-person'), hashtext(l.person)) FROM (SELECT DISTINCT person FROM linked ORDER BY 1) l;
  -- A first request may be an urgent stop, so a person with one account waits for no other link.
  IF NOT EXISTS (SELECT FROM linked l WHERE cardinality(public.accounts_of_person(l.user_id)) > 1) THEN
    RETURN NULL;
  END IF;
  -- Links are processed in turn: two simultaneous ones would each see only part of the person.
  PERFORM pg_advisory_xact_lock(hashtext('account_person'));
  PERFORM pg_advisory_xact_lock(hashtext('linked-account'), hashtext(e.account))
  FROM linked l,
    public.accounts_of_person(l.user_id) s (same),
    unnest(s.same) e (account)
  WHERE cardinality(s.same) > 1;
  PERFORM public.reevaluate_signatures(ARRAY(SELECT l.user_id FROM linked l));
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION reevaluate_after_account_link FROM PUBLIC;
