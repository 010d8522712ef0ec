-- Whether a person accompanies the principal.
CREATE FUNCTION is_accompanying(of_person uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.person n WHERE n.person_ref = of_person AND n.role = 'accompanying');
END $$;
REVOKE ALL ON FUNCTION is_accompanying FROM PUBLIC;
