-- Allows only a senior officer to revoke a representative's or guardian's access.
CREATE FUNCTION refuse_access_revocation() RETURNS trigger
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.app_has_role('senior-officer') THEN
    RAISE EXCEPTION 'A senior officer ends the access of a representative or guardian'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'case_access_ended_by_senior';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_access_revocation FROM PUBLIC;
