-- Whether the caller may read the text of a signed assessment. The data protection officer reads it for the person's export.
CREATE FUNCTION may_read_assessment(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.has_role_on_case(of_return, '{officer,senior-officer,dpo,assessor}', '{representative,guardian,assessor}');
END $$;
REVOKE ALL ON FUNCTION may_read_assessment FROM PUBLIC;
GRANT EXECUTE ON FUNCTION may_read_assessment TO intake_acts;
