-- Holds related returns when a person is missing, overdue or dead, or was met without a recorded departure. It reads the stored records, so
-- message order does not matter, and places one hold per ground.
CREATE FUNCTION hold_for_whereabouts(of_return uuid, of_only uuid DEFAULT NULL::uuid) RETURNS SETOF uuid
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  gone CONSTANT public.departure := public.active_departure(of_return);
  expected_at timestamptz;
BEGIN
  -- The person was met at the destination without a recorded departure.
  RETURN QUERY SELECT public.hold_for_danger(of_return, e.version, NULL, of_only)
    FROM public.arrival_event e
    WHERE e.return_id = of_return
      AND (
        e.detail @> '{"cause": "met-unawaited"}'
        OR (e.kind = 'confirmed' OR e.detail @> '{"cause": "handover-refused"}')
        AND (e.at >= gone.departed_at) IS NOT TRUE
      );
  RETURN QUERY SELECT public.hold_for_danger(of_return, NULL, s.act_id, of_only)
    FROM public.stop s
    WHERE s.return_id = of_return
      AND s.cause = 'person-missing'
      AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id));
  IF gone.departure_id IS NULL THEN
    RETURN;
  END IF;
  -- Two visits in a row were missed and the person was not reached since. Declining further visits does not count as contact.
  RETURN QUERY SELECT public.hold_for_danger(of_return, max(e.version), gone.act_id, of_only)
    FROM public.arrival_event e
    WHERE e.return_id = of_return
      AND e.at >= gone.departed_at
      AND e.detail @> '{"secondInARow": true}'
      AND NOT EXISTS (
        SELECT FROM public.arrival_event v
        WHERE v.return_id = of_return
          AND v.kind = 'follow-up'
          AND v.version > e.version
          AND NOT v.detail @> '{"notReached": true}'
          AND NOT v.detail @> '{"stopped": true}'
      )
    HAVING count(*) > 0;
  RETURN QUERY SELECT public.hold_for_danger(of_return, NULL, c.act_id, of_only)
    FROM public.closing c
    WHERE c.return_id = of_return AND c.reason IN ('death', 'untraceable') AND NOT public.is_retracted(of_return, c.act_id);
  IF EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = of_return AND e.kind = 'confirmed' AND e.at >= gone.departed_at) THEN
    RETURN;
  END IF;
  expected_at := least(
    gone.departed_at + interval '144 hours',
    coalesce(
      (
        SELECT e.scheduled_arrival_at
        FROM public.departure_event e
          JOIN public.act a USING (return_id, act_id)
        WHERE e.return_id = of_return
          AND e.departure_id = gone.departure_id
          AND e.kind = 'diverted'
          AND NOT public.is_retracted(of_return, e.act_id)
        ORDER BY e.at DESC, a.recorded_at DESC
        LIMIT 1
      ),
      gone.scheduled_arrival_at, gone.departed_at
    )
  );
  -- Each report of non-arrival is a ground. So is silence (T-10), even if no partner expects the person.
  RETURN QUERY SELECT public.hold_for_danger(of_return, ground.version, gone.act_id, of_only)
    FROM (
      SELECT CASE
        WHEN e.detail ->> 'cause' <> 'no-answer' THEN e.version
      END
      FROM public.arrival_event e
      WHERE e.return_id = of_return AND e.kind = 'missed' AND e.at >= gone.departed_at AND e.detail ->> 'cause' <> 'met-unawaited'
      UNION
      SELECT NULL WHERE expected_at + interval '12 hours' <= public.guard_now()
    ) ground (version);
END $$;
REVOKE ALL ON FUNCTION hold_for_whereabouts FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_whereabouts TO intake_projections, intake_worker;
