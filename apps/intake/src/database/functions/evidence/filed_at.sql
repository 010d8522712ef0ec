-- Returns when an evidence record was filed.
CREATE FUNCTION filed_at(paper evidence) RETURNS timestamptz
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT a.recorded_at FROM public.act a WHERE a.act_id = paper.act_id);
END $$;
REVOKE ALL ON FUNCTION filed_at FROM PUBLIC;
