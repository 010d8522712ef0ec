-- Re-evaluates the active approvals of these returns.
-- Each stays valid, is carried over to a new review, waits for the review of an addition, or is suspended.
-- Call it from a data migration whenever a guard becomes stricter.
CREATE FUNCTION reevaluate_approvals(ids uuid[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  a public.approval;
  r public.risk_review;
  origin public.approval;
  current_revision int;
  obstacles text[];
BEGIN
  FOR a IN SELECT l.*
  FROM unnest(ids) i (return_id)
    CROSS JOIN LATERAL (SELECT x.* FROM public.approval x WHERE x.return_id = i.return_id ORDER BY x.seq DESC LIMIT 1) l
  WHERE NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = l.return_id AND s.approval_id = l.approval_id)
  ORDER BY l.return_id LOOP
    -- The approval has been used. Only people can divert or turn back a traveller.
    CONTINUE WHEN (public.active_departure(a.return_id)).departure_id IS NOT NULL;
    SELECT p.revision INTO current_revision FROM public.planned_return p WHERE p.return_id = a.return_id;
    r := public.current_review(a.return_id);
    obstacles := public.clearance(a.return_id, public.guard_now()) || public.signature_obstacles(
      a.return_id, a.decision_revision, a.attempt
    );
    WITH RECURSIVE back AS (
      SELECT a.approval_id, a.continues, a.kind, a.act_id
      UNION ALL
      SELECT x.approval_id, x.continues, x.kind, x.act_id
      FROM public.approval x
        JOIN back b ON b.kind = 'carried' AND x.approval_id = b.continues
    )
    SELECT x.*
    INTO origin
    FROM public.approval x
      JOIN back b ON b.approval_id = x.approval_id
    WHERE b.kind <> 'carried';
    IF public.is_retracted(a.return_id, origin.act_id) THEN
      obstacles := obstacles || 'retracted'::text;
    END IF;

    IF current_revision <> a.revision AND coalesce(public.is_additive_since(a.return_id, a.revision), false) THEN
      -- An additive revision waits for its review and its list of services: no departure meanwhile, and no suspension.
      IF
        (
          r.review_id IS NULL
          OR NOT EXISTS (SELECT FROM public.support_request s WHERE s.return_id = a.return_id AND s.revision = current_revision)
        )
        AND NOT obstacles && ARRAY['G-07', 'G-08', 'G-09', 'retracted']
      THEN
        UPDATE public.planned_return p
        SET state = 'under-review',
          state_reasons = '{G-02}',
          state_as_of = public.guard_now(),
          state_since = public.guard_now(),
          next_change_at = public.guard_now()
        WHERE p.return_id = a.return_id AND p.state = 'approved';
        CONTINUE;
      END IF;
    ELSIF current_revision <> a.revision THEN
      obstacles := obstacles || 'revised'::text;
    ELSIF r.outcome_digest IS DISTINCT FROM a.outcome_digest
      OR EXISTS (
        SELECT FROM public.approval c
          JOIN public.risk_review signed USING (return_id, review_id)
          JOIN public.risk_review later ON later.return_id = c.return_id AND later.revision = c.revision AND later.version > signed.version
        WHERE c.return_id = a.return_id AND c.seq >= origin.seq AND c.revision = a.revision AND later.outcome_digest <> a.outcome_digest
      )
    THEN
      obstacles := obstacles || 'outcome-changed'::text;
    ELSIF r.review_id = a.review_id AND obstacles = '{}' THEN
      CONTINUE;
    END IF;
    IF obstacles = '{}' THEN
      BEGIN
        INSERT INTO public.approval (approval_id, return_id, kind, revision, attempt, review_id, outcome_digest, continues)
        VALUES (gen_random_uuid(), a.return_id, 'carried', current_revision, a.attempt, r.review_id, r.outcome_digest, a.approval_id);
        UPDATE public.planned_return p SET next_change_at = public.guard_now() WHERE p.return_id = a.return_id;
        CONTINUE;
      EXCEPTION WHEN check_violation THEN
        obstacles := '{not-carried}';
      END;
    END IF;
    PERFORM public.suspend_approval(a.return_id, a.approval_id, ARRAY(SELECT DISTINCT unnest(obstacles) ORDER BY 1));
  END LOOP;
END $$;
REVOKE ALL ON FUNCTION reevaluate_approvals FROM PUBLIC;
