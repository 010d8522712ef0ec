-- Returns the last revision that a refusal covers.
-- A revision that only records the person's consent or refusal does not reopen a refused return.
CREATE FUNCTION refused_through(of_return uuid, of_revision integer) RETURNS integer
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT coalesce(max(v.revision), of_revision)
    FROM public.return_revision v
      JOIN public.act a USING (return_id, act_id)
    WHERE v.return_id = of_return AND v.revision > of_revision AND a.payload -> 'refusedRevision' = to_jsonb(of_revision)
  );
END $$;
REVOKE ALL ON FUNCTION refused_through FROM PUBLIC;
GRANT EXECUTE ON FUNCTION refused_through TO intake_acts;
