-- Lists unanswered refusals that this person gave under an earlier person reference on the same return.
-- A corrected birth date creates a new reference.
CREATE FUNCTION refusals_of_former_entry(of_person uuid, of_code text) RETURNS TABLE (said_at timestamptz, said_in uuid)
LANGUAGE plpgsql STABLE ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY WITH
      word AS (
        SELECT k.*, entry.role
        FROM public.person n
          JOIN public.person entry USING (return_id)
          JOIN public.consent k ON k.return_id = n.return_id AND k.person_ref = entry.person_ref AND k.code = of_code
          JOIN public.act t ON t.act_id = k.act_id
        WHERE n.person_ref = of_person
          AND (
            entry.person_ref = of_person
            OR entry.added_at < n.added_at
            AND t.recorded_at <= entry.left_at
            AND (entry.role = 'principal' AND n.role = 'principal' OR public.entered_again(entry.person_ref) = of_person)
          )
      )
    SELECT said.at, said.act_id
    FROM word said
    WHERE NOT said.given
      AND said.person_ref <> of_person
      AND NOT EXISTS (
        SELECT FROM word later
        WHERE later.at > said.at
          AND (later.person_ref IN (of_person, said.person_ref) OR later.role = 'principal' AND said.role = 'principal')
      );
END $$;
REVOKE ALL ON FUNCTION refusals_of_former_entry FROM PUBLIC;
