-- Lists the safeguards whose result differs between two reviews. One that a review does not list counts as not applicable.
CREATE FUNCTION changed_safeguards(before jsonb, after jsonb) RETURNS text[]
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT DISTINCT coalesce(result ->> 'code', result #>> '{}')
    FROM unnest(ARRAY[before, after]) review,
      unnest(ARRAY['met', 'open', 'residual']) status,
      jsonb_array_elements(review -> status) result
    GROUP BY status, result
    HAVING count(*) = 1
    ORDER BY 1
  );
END $$;
REVOKE ALL ON FUNCTION changed_safeguards FROM PUBLIC;
GRANT EXECUTE ON FUNCTION changed_safeguards TO intake_acts;
