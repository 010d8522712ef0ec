-- Refuses a state that the stored rows do not justify, such as `approved` without a valid approval.
-- A new revision moves an approved case back to `under-review`.
CREATE FUNCTION refuse_unjustified_state() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  a public.approval;
  r public.risk_review;
  d public.departure;
  justified boolean;
BEGIN
  IF TG_OP = 'UPDATE' THEN
    IF OLD.state = NEW.state AND OLD.revision = NEW.revision THEN
      RETURN NEW;
    END IF;
    IF OLD.state = NEW.state AND NEW.state = 'approved' THEN
      -- The new revision has no review yet. The approval is re-evaluated at the end of the transaction.
      NEW.state := 'under-review';
      NEW.state_reasons := '{G-02}';
      NEW.next_change_at := public.guard_now();
      RETURN NEW;
    END IF;
    IF OLD.state = NEW.state THEN
      RETURN NEW;
    END IF;
  END IF;
  PERFORM public.require_read_committed();
  IF NEW.state = 'approved' THEN
    SELECT x.* INTO a FROM public.approval x WHERE x.return_id = NEW.return_id ORDER BY x.seq DESC LIMIT 1;
    r := public.current_review(NEW.return_id);
    justified := TG_OP = 'UPDATE'
    AND OLD.revision = NEW.revision
    AND a.revision = NEW.revision
    AND a.review_id = r.review_id
    AND a.outcome_digest = r.outcome_digest
    AND NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = NEW.return_id AND s.approval_id = a.approval_id)
    AND public.clearance(NEW.return_id, public.guard_now()) = '{}'
    AND NOT public.is_ended(NEW.return_id);
  ELSE
    d := public.active_departure(NEW.return_id);
    justified := TG_OP = 'UPDATE'
    AND CASE NEW.state
      WHEN 'departed' THEN NOT d.outside
      WHEN 'closed' THEN EXISTS (
        SELECT FROM public.closing x
        WHERE x.return_id = NEW.return_id
          AND NOT public.is_retracted(x.return_id, x.act_id)
          AND (d.departure_id IS NULL OR d.recorded_at <= x.recorded_at + interval '2 milliseconds')
      )
      WHEN 'withdrawn' THEN d.departure_id IS NULL
      AND EXISTS (SELECT FROM public.withdrawal x WHERE x.return_id = NEW.return_id AND NOT public.is_retracted(x.return_id, x.act_id))
      WHEN 'departed-outside' THEN d.outside
      ELSE d.departure_id IS NOT NULL
      AND EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = NEW.return_id AND e.kind = 'confirmed' AND e.at >= d.departed_at)
    END;
  END IF;
  IF justified IS NOT TRUE THEN
    RAISE EXCEPTION 'The rows on record do not justify the state %', NEW.state
      USING ERRCODE = 'check_violation', CONSTRAINT = 'planned_return_state_justified';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unjustified_state FROM PUBLIC;
