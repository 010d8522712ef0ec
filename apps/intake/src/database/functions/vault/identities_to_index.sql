-- Returns the next returns' identities while a lost blind index is rebuilt. At any other time it returns nothing.
CREATE FUNCTION identities_to_index(after_return uuid, most integer) RETURNS SETOF person_identity
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.is_index_lost() THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT i.*
    FROM public.person_identity i
    WHERE i.return_id = ANY (
      ARRAY(SELECT DISTINCT n.return_id FROM public.person_identity n WHERE n.return_id > after_return ORDER BY 1 LIMIT most)
    )
    ORDER BY i.return_id;
END $$;
REVOKE ALL ON FUNCTION identities_to_index FROM PUBLIC;
GRANT EXECUTE ON FUNCTION identities_to_index TO intake_worker;
