-- Whether the guardian was removed (adverse EV-19) after giving a consent.
-- A removal has a date but no time: a consent recorded after it on that day is the successor's.
CREATE FUNCTION is_guardian_removed_since(of_person uuid, said_at timestamptz) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  said_on CONSTANT date := (said_at AT TIME ZONE 'UTC')::date;
BEGIN
  RETURN EXISTS (
    SELECT FROM public.person n
      JOIN public.evidence e USING (return_id)
      JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
    WHERE n.person_ref = of_person
      AND n.role = 'principal'
      AND e.kind = 'EV-19'
      AND e.outcome = 'adverse'
      AND coalesce(of_person = ANY (public.persons_concerned(e)), true)
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
    -- A record that is sent again is the same removal.
    GROUP BY e.valid_from, e.issuer_role
    HAVING (said_on, said_at) <= (e.valid_from, min(filed.recorded_at))
  );
END $$;
REVOKE ALL ON FUNCTION is_guardian_removed_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_guardian_removed_since TO intake_acts;
