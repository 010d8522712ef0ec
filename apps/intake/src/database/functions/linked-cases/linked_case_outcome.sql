-- Returns how a case matters to a linked one: `refused`, `suspended`, `open`, or null if it does not.
-- A refusal counts whatever was recorded after it.
CREATE FUNCTION linked_case_outcome(of_return uuid) RETURNS text
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  p public.planned_return;
  d public.departure;
  causes text[];
  refused boolean;
BEGIN
  SELECT x.* INTO p FROM public.planned_return x WHERE x.return_id = of_return;
  IF p.submitted_at IS NULL THEN
    RETURN NULL;
  END IF;
  d := public.active_departure(of_return);
  refused := (
    SELECT x.outcome
    FROM public.decision x
    WHERE x.return_id = of_return
      AND x.outcome = 'refuse'
      AND NOT public.is_approved_after(of_return, x.revision, x.attempt)
      AND NOT public.is_retracted(of_return, x.act_id)
    ORDER BY x.decided_at DESC, x.decision_id DESC
    LIMIT 1
  ) IS NOT DISTINCT FROM 'refuse';
  IF NOT refused
    AND EXISTS (
      SELECT FROM public.earlier_file f
        JOIN public.planned_return n USING (return_id)
      WHERE f.earlier_id = of_return AND NOT f.by_name AND n.submitted_at > d.recorded_at
    )
    AND public.has_open_question(of_return)
  THEN
    RETURN 'suspended';
  END IF;
  IF d.departure_id IS NOT NULL
    AND NOT refused
    AND public.harm_reported(of_return) = '{}'
    AND NOT public.has_question_about_removed_person(of_return)
    AND (
      NOT d.outside
      OR EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = of_return AND e.kind = 'confirmed' AND e.at >= d.departed_at)
    )
  THEN
    RETURN NULL;
  END IF;
  IF refused THEN
    RETURN 'refused';
  END IF;
  IF public.has_open_question(of_return) THEN
    RETURN 'suspended';
  END IF;
  IF p.state NOT IN ('withdrawn', 'closed') THEN
    RETURN CASE p.state
      WHEN 'suspended' THEN 'suspended'
      ELSE 'open'
    END;
  END IF;
  -- If the case ended while its approval was suspended, the cause of the suspension is still unanswered.
  SELECT s.causes
  INTO causes
  FROM public.approval a
    JOIN public.approval_suspension s USING (approval_id)
  WHERE a.return_id = of_return
  ORDER BY a.seq DESC
  LIMIT 1;
  RETURN CASE
    WHEN NOT causes && '{withdrawn,closed}' THEN 'suspended'
  END;
END $$;
REVOKE ALL ON FUNCTION linked_case_outcome FROM PUBLIC;
