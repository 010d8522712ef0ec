-- Whether two cases have the same principal. Such cases are duplicates, not a family.
CREATE FUNCTION have_one_principal(one uuid, other uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.person_token x
      JOIN public.person a ON a.person_ref = x.person_ref AND a.role = 'principal'
      JOIN public.person_token y ON y.token = x.token
      JOIN public.person b ON b.person_ref = y.person_ref AND b.role = 'principal'
    WHERE x.return_id = one AND y.return_id = other AND x.identifying AND y.identifying
  );
END $$;
REVOKE ALL ON FUNCTION have_one_principal FROM PUBLIC;
