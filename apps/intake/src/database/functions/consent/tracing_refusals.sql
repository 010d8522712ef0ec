-- Lists refusals of family tracing and retracted acceptances that no later acceptance answers. Refusals on the principal's linked cases
-- count too, until the person accepts again on either case.
CREATE FUNCTION tracing_refusals(of_return uuid) RETURNS TABLE (is_no boolean, said_at timestamptz, said_in uuid)
LANGUAGE plpgsql STABLE SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY WITH word AS (
      SELECT c.*,
        c.choice = 'accepted' AND NOT EXISTS (SELECT FROM public.act r WHERE r.return_id = c.return_id AND r.retracts = c.act_id) AS is_yes
      FROM public.service_choice c
      WHERE c.service = 'SV-15'
        AND c.return_id = ANY (
          of_return || ARRAY(
            SELECT m.other_return_id
            FROM public.matched_person m
              JOIN public.person a ON a.person_ref = m.person_ref AND a.role = 'principal' AND a.left_at IS NULL
              JOIN public.person b ON b.person_ref = m.other_ref AND b.role = 'principal'
            WHERE m.return_id = of_return AND m.is_certain
          )
        )
    )
    SELECT x.choice <> 'accepted', x.chosen_at, x.act_id
    FROM word x
    WHERE NOT x.is_yes
      AND (x.return_id = of_return OR x.choice <> 'accepted')
      AND NOT EXISTS (
        SELECT FROM word y
        WHERE y.is_yes
          AND CASE
            WHEN y.return_id = x.return_id THEN (y.chosen_at >= x.chosen_at OR x.choice = 'accepted')
            AND (y.revision, y.service_choice_id) > (x.revision, x.service_choice_id)
            ELSE y.return_id = of_return AND y.chosen_at > x.chosen_at
          END
      );
END $$;
REVOKE ALL ON FUNCTION tracing_refusals FROM PUBLIC;
GRANT EXECUTE ON FUNCTION tracing_refusals TO intake_acts;
