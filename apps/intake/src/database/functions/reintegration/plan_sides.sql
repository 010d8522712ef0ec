-- Returns reintegration_sides() for a plan, for use in the policies of its records.
CREATE FUNCTION plan_sides(of_plan uuid) RETURNS text[]
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN coalesce((SELECT public.reintegration_sides(n.return_id, n.organisation) FROM public.reintegration_plan n WHERE n.plan_id = of_plan), '{}');
END $$;
REVOKE ALL ON FUNCTION plan_sides FROM PUBLIC;
GRANT EXECUTE ON FUNCTION plan_sides TO intake_acts;
