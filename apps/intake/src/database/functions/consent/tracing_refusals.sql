-- Lists refusals of family tracing and retracted acceptances that no later acceptance answers.
CREATE FUNCTION tracing_refusals(of_return uuid) RETURNS TABLE (is_no boolean, said_at timestamptz, said_in uuid)
LANGUAGE plpgsql STABLE ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY WITH
      word AS (
        SELECT c.*,
          c.choice = 'accepted' AND NOT EXISTS (SELECT FROM public.act r WHERE r.return_id = of_return AND r.retracts = c.act_id) AS is_yes
        FROM public.service_choice c
        WHERE c.return_id = of_return AND c.service = 'SV-15'
      )
    SELECT x.choice <> 'accepted', x.chosen_at, x.act_id
    FROM word x
    WHERE NOT x.is_yes
      AND NOT EXISTS (
        SELECT FROM word y
        WHERE y.is_yes
          AND (y.chosen_at >= x.chosen_at OR x.choice = 'accepted')
          AND (y.revision, y.service_choice_id) > (x.revision, x.service_choice_id)
      );
END $$;
REVOKE ALL ON FUNCTION tracing_refusals FROM PUBLIC;
GRANT EXECUTE ON FUNCTION tracing_refusals TO intake_acts;
