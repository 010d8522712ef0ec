-- The departure guard.
-- It repeats clearance and signature checks, then adds pre-departure checks (G-11), the objection period (G-12), the approval's age (G-13),
-- the family (G-14) and consent. A removal outside clearance is always recorded.
-- The other triggers in tables/departure.sql check the journey, names and restores.
CREATE FUNCTION refuse_uncleared_departure() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  p public.planned_return;
  v public.return_revision;
  r public.risk_review;
  a public.approval;
  at timestamptz;
  ends timestamptz;
  obstacles text[];
BEGIN
  PERFORM public.require_read_committed();
  -- Locks the whole party in a fixed order, so that simultaneous departures wait for each other.
  PERFORM FROM public.planned_return x
  WHERE x.return_id = NEW.return_id OR x.party_id = (SELECT y.party_id FROM public.planned_return y WHERE y.return_id = NEW.return_id)
  ORDER BY x.return_id
  FOR UPDATE;
  UPDATE public.planned_return x SET guard_version = x.guard_version + 1 WHERE x.return_id = NEW.return_id;
  NEW.recorded_at := public.guard_now();
  IF NEW.outside THEN
    RETURN NEW;
  END IF;

  at := NEW.recorded_at;
  SELECT x.* INTO p FROM public.planned_return x WHERE x.return_id = NEW.return_id;
  SELECT x.* INTO v FROM public.return_revision x WHERE x.return_id = NEW.return_id AND x.revision = p.revision;
  r := public.current_review(NEW.return_id);
  SELECT x.* INTO a FROM public.approval x WHERE x.return_id = NEW.return_id ORDER BY x.seq DESC LIMIT 1;

  obstacles := public.clearance(NEW.return_id, at);
  IF public.is_ended(NEW.return_id) THEN
    obstacles := obstacles || 'ended'::text;
  END IF;
  IF p.state <> 'approved'
    OR a.approval_id IS DISTINCT FROM NEW.approval_id
    OR a.revision <> p.revision
    OR NEW.revision IS DISTINCT FROM p.revision
    OR a.review_id IS DISTINCT FROM r.review_id
    OR a.outcome_digest IS DISTINCT FROM r.outcome_digest
    OR EXISTS (SELECT FROM public.approval_suspension s WHERE s.approval_id = a.approval_id)
  THEN
    obstacles := obstacles || 'not-approved'::text;
  END IF;
  obstacles := obstacles || public.signature_obstacles(NEW.return_id, a.decision_revision, a.attempt);
  obstacles := obstacles || public.recheck_obstacles(NEW.return_id, NEW.departed_at);
  ends := public.objection_window_end(NEW.return_id);
  IF ends IS NULL OR ends > NEW.departed_at THEN
    obstacles := obstacles || 'G-12'::text;
  END IF;
  IF a.granted_at IS NULL OR at > a.granted_at + interval '30 days' THEN
    obstacles := obstacles || 'G-13'::text;
  END IF;
  obstacles := obstacles || public.party_obstacles(NEW.return_id, at, NEW.departed_at);
  -- A refusal on a linked case, or during the approval itself, may not have suspended this approval.
  obstacles := obstacles || public.consent_obstacles(NEW.return_id);
  -- A departure is recorded when it happens. The window's dates are local, so 14 hours are allowed either way.
  IF NEW.departed_at > at + interval '5 minutes'
    OR NEW.departed_at < a.granted_at
    OR NEW.departed_at < at - interval '72 hours'
    OR (NEW.departed_at AT TIME ZONE 'UTC' + interval '14 hours')::date < v.window_earliest
    OR (NEW.departed_at AT TIME ZONE 'UTC' - interval '14 hours')::date > v.window_latest
  THEN
    obstacles := obstacles || 'departure-time'::text;
  END IF;
  IF cardinality(obstacles) > 0 THEN
    RAISE EXCEPTION 'The departure is not cleared: %', array_to_string(ARRAY(SELECT DISTINCT unnest(obstacles) ORDER BY 1), ', ')
      USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_cleared';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_uncleared_departure FROM PUBLIC;
