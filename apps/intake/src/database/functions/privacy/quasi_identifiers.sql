-- Returns what someone looking for a person might know: destination, nationality, age band, gender and companions.
CREATE FUNCTION quasi_identifiers(v return_revision) RETURNS jsonb
LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
  SELECT jsonb_build_array(
    v.destination_country, v.destination_region,
    v.facts -> 'nationalities',
    v.facts -> 'ageBand',
    v.facts -> 'gender',
    (
      SELECT jsonb_agg(jsonb_build_array(p -> 'ageBand', p -> 'gender') ORDER BY p ->> 'ageBand', p ->> 'gender')
      FROM jsonb_array_elements(v.persons) p
    )
  )
$$;
REVOKE ALL ON FUNCTION quasi_identifiers FROM PUBLIC;
