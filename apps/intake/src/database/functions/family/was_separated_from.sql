-- Whether a family separation applied at the time of departure.
-- It must postdate the relative's joining, and any refusal, withdrawal or death on their case.
-- If a child is concerned, the guardian must have been heard.
CREATE FUNCTION was_separated_from(of_return uuid, other uuid, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.family_separation s
      JOIN public.planned_return o ON o.party_id = s.party_id AND coalesce(o.joined_at, o.registered_at) < s.decided_at
    WHERE s.return_id = of_return
      AND s.separates
      AND s.decided_at <= departed_at + interval '1 minute'
      AND (s.guardian_heard OR ((public.current_review(of_return)).child OR (public.current_review(other)).child) IS FALSE)
      AND o.return_id = other
      AND NOT EXISTS (
        SELECT FROM (
          SELECT d.decided_at AS at, d.act_id FROM public.decision d WHERE d.return_id = other AND d.outcome = 'refuse'
          UNION ALL
          SELECT w.recorded_at, w.act_id FROM public.withdrawal w WHERE w.return_id = other
          UNION ALL
          SELECT c.recorded_at, c.act_id FROM public.closing c WHERE c.return_id = other AND c.reason = 'death'
        ) stays
        WHERE stays.at > s.decided_at
          AND stays.at <= departed_at + interval '1 minute'
          AND NOT EXISTS (
            SELECT FROM public.act a
            WHERE a.return_id = other AND a.retracts = stays.act_id AND a.recorded_at <= departed_at + interval '1 minute'
          )
      )
      AND NOT public.is_retracted(of_return, s.act_id)
  );
END $$;
REVOKE ALL ON FUNCTION was_separated_from FROM PUBLIC;
GRANT EXECUTE ON FUNCTION was_separated_from TO intake_acts;
