-- Lists the people an evidence record concerns: those it names, or else everyone on the return when it was filed.
CREATE FUNCTION persons_concerned(e evidence) RETURNS uuid[]
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN coalesce(
    nullif(e.persons, '{}'),
    nullif(
      ARRAY(
        SELECT (x.person ->> 'personRef')::uuid
        FROM public.return_revision v
          CROSS JOIN LATERAL jsonb_array_elements(v.persons) x (person)
        WHERE v.return_id = e.return_id AND v.revision = e.revision
      ),
      '{}'
    )
  );
END $$;
REVOKE ALL ON FUNCTION persons_concerned FROM PUBLIC;
GRANT EXECUTE ON FUNCTION persons_concerned TO intake_acts;
