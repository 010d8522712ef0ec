-- Plans the erasure of cases whose closing was recorded before the given time and that nothing holds.
-- The recorded time counts, because a closing can be backdated.
CREATE FUNCTION plan_erasures(at timestamptz, closed_before timestamptz, most integer) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
DECLARE
  planned int;
BEGIN
  WITH long_ago AS MATERIALIZED (
    SELECT DISTINCT c.return_id
    FROM public.closing c
    WHERE c.recorded_at <= closed_before AND NOT EXISTS (SELECT FROM public.erasure e WHERE e.return_id = c.return_id AND e.part = 'file')
  )
  INSERT INTO public.erasure (erasure_id, return_id, part, cause, asked_by, asked_at)
  SELECT gen_random_uuid(), p.return_id, 'file', 'retention', 'system', at
  FROM long_ago
    JOIN public.planned_return p USING (return_id)
  WHERE p.state = 'closed'
    AND (
      SELECT max(c.recorded_at) FROM public.closing c WHERE c.return_id = p.return_id AND NOT public.is_retracted(c.return_id, c.act_id)
    ) <= closed_before
    AND public.retention_hold(p.return_id) IS NULL
    AND public.is_still_closed_before(p.return_id, closed_before)
  LIMIT most
  ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS planned = ROW_COUNT;
  RETURN planned;
END $$;
REVOKE ALL ON FUNCTION plan_erasures FROM PUBLIC;
GRANT EXECUTE ON FUNCTION plan_erasures TO intake_worker;
