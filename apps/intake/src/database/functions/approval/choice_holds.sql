-- Whether a choice of service made at that revision still applies: the destination is the same and nobody has joined the return.
CREATE FUNCTION choice_holds(of_return uuid, of_revision integer) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN NOT EXISTS (
    SELECT FROM public.return_revision b
      JOIN public.return_revision v ON v.return_id = b.return_id AND v.revision > b.revision
    WHERE b.return_id = of_return
      AND b.revision = of_revision
      AND (
        (v.destination_country, v.destination_region) IS DISTINCT FROM (b.destination_country, b.destination_region)
        OR NOT jsonb_path_query_array(v.persons, '$[*].personRef') <@ jsonb_path_query_array(b.persons, '$[*].personRef')
      )
  );
END $$;
REVOKE ALL ON FUNCTION choice_holds FROM PUBLIC;
GRANT EXECUTE ON FUNCTION choice_holds TO intake_acts, intake_projections, intake_worker;
