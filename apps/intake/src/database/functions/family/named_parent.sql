-- Returns the case of the parent with whom a child travels, from the latest separation decision that names one.
CREATE FUNCTION named_parent(of_return uuid) RETURNS uuid
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT s.parent_case_ref
    FROM public.family_separation s
    WHERE s.return_id = of_return AND s.parent_case_ref IS NOT NULL AND NOT public.is_retracted(of_return, s.act_id)
    ORDER BY s.decided_at DESC, s.family_separation_id DESC
    LIMIT 1
  );
END $$;
REVOKE ALL ON FUNCTION named_parent FROM PUBLIC;
GRANT EXECUTE ON FUNCTION named_parent TO intake_acts;
