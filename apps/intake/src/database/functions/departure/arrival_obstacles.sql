-- Returns the blocking conditions of a journey's arrival. The lead partner must accept a changed or conditional arrival time.
-- The approval must still be valid (G-13), the contacts current, another receiver or a new arrival point accepted, partners without an
-- account telephoned, and no stop an unplanned place of risk.
CREATE FUNCTION arrival_obstacles(of_return uuid, of_journey uuid) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  hour timestamptz := (SELECT j.arrives_at FROM public.journey j WHERE j.journey_id = of_journey ORDER BY j.version DESC LIMIT 1);
BEGIN
  IF
    (
      EXISTS (
        SELECT FROM public.journey j
          JOIN public.journey_return r USING (journey_id, version)
        WHERE r.return_id = of_return AND j.arrives_at <> hour
      )
      OR (
        hour IS NOT NULL
        AND EXISTS (
          SELECT FROM public.support_confirmation c
          WHERE c.return_id = of_return AND c.status = 'standing' AND c.lead AND c.conditional
        )
      )
    )
    AND NOT EXISTS (
      SELECT FROM public.support_confirmation c
      WHERE c.return_id = of_return AND c.status = 'standing' AND c.lead AND c.accepted_arrival_at = hour
    )
  THEN
    RETURN '{arrival-hour}';
  END IF;
  IF (SELECT a.granted_at + interval '30 days' FROM public.approval a WHERE a.return_id = of_return ORDER BY a.seq DESC LIMIT 1) < (
    SELECT j.departs_at FROM public.journey j WHERE j.journey_id = of_journey ORDER BY j.version DESC LIMIT 1
  ) THEN
    RETURN '{G-13}';
  END IF;
  IF EXISTS (
    SELECT FROM public.reassigned_services(of_return) t
    WHERE t.service IN ('SV-01', 'SV-02')
      AND t.since > (
        SELECT least(j.contacts_since, j.unchanged_since, j.recorded_at)
        FROM public.journey j
        WHERE j.journey_id = of_journey
        ORDER BY j.version DESC
        LIMIT 1
      )
  ) THEN
    RETURN '{met-by-another}';
  END IF;
  IF EXISTS (SELECT FROM public.unplanned_stops(of_return) s WHERE s.stop IN (s.place, left(s.place, 2))) THEN
    RETURN '{stop-at-risk}';
  END IF;
  IF public.receiver_answer(of_return, of_journey) <> 'accepted' THEN
    RETURN '{receiver-not-accepted}';
  END IF;
  IF public.partners_to_call(of_return, of_journey) <> '{}' THEN
    RETURN '{partner-not-called}';
  END IF;
  RETURN '{}';
END $$;
REVOKE ALL ON FUNCTION arrival_obstacles FROM PUBLIC;
