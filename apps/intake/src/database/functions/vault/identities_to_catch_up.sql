-- Returns identities queued in person_to_index after a change in how names are compared.
CREATE FUNCTION identities_to_catch_up(most integer) RETURNS SETOF person_identity
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- One replica at a time: two cases of one person that are indexed simultaneously would not see each other.
  IF NOT pg_try_advisory_xact_lock(hashtext('person_to_index')) THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT i.*
    FROM public.person_identity i
    WHERE i.person_ref = ANY (ARRAY(SELECT q.person_ref FROM public.person_to_index q ORDER BY q.person_ref LIMIT most FOR UPDATE));
END $$;
REVOKE ALL ON FUNCTION identities_to_catch_up FROM PUBLIC;
GRANT EXECUTE ON FUNCTION identities_to_catch_up TO intake_worker;
