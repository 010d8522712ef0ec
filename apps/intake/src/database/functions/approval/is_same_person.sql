-- Whether two accounts belong to the same person.
CREATE FUNCTION is_same_person(one text, other text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN other = ANY (public.accounts_of_person(one));
END $$;
REVOKE ALL ON FUNCTION is_same_person FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_same_person TO intake_acts;
