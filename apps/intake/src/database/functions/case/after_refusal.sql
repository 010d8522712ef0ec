-- Describes what followed the active refusal of a return. Returns null if there is none.
CREATE FUNCTION after_refusal(p planned_return) RETURNS jsonb
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT jsonb_build_object(
      'refusalActId', d.act_id,
      'refusedAt', extract(epoch FROM d.decided_at)::float8 * 1000,
      'graceUntil', extract(epoch FROM p.refusal_grace_until)::float8 * 1000,
      'isReferred', a.payload @> '{"referredForProtection": true}',
      'isNotified', (
        SELECT n.understood
        FROM public.notified n
        WHERE n.return_id = p.return_id
          AND (n.decision_revision, n.attempt) = (d.revision, d.attempt)
          AND 'person' = ANY (n.told)
          AND NOT public.is_retracted(p.return_id, n.act_id)
        ORDER BY n.notified_id DESC
        LIMIT 1
      ) IS TRUE,
      'failedAttempts', o.attempts,
      'outcome', o.outcome
    )
    FROM public.decision d
      JOIN public.act a ON a.act_id = d.act_id
      CROSS JOIN LATERAL (
        SELECT min(x.outcome) FILTER (WHERE x.outcome <> 'unreachable') AS outcome,
          jsonb_agg(x.attempts) FILTER (WHERE x.outcome = 'unreachable') -> 0 AS attempts
        FROM public.refusal_outcome x
        WHERE x.return_id = p.return_id AND x.refusal_act_id = d.act_id AND NOT public.is_retracted(p.return_id, x.act_id)
      ) o
    WHERE d.return_id = p.return_id
      AND d.outcome = 'refuse'
      AND public.refused_through(p.return_id, d.revision) = p.revision
      AND NOT public.is_retracted(p.return_id, d.act_id)
    ORDER BY d.revision DESC, d.attempt DESC
    LIMIT 1
  );
END $$;
REVOKE ALL ON FUNCTION after_refusal FROM PUBLIC;
GRANT EXECUTE ON FUNCTION after_refusal TO intake_acts;
