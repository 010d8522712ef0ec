-- Whether an objection still blocks the return: it is not retracted by its own side, dismissed or answered.
CREATE FUNCTION is_objection_active(o objection) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  resolution public.objection_resolution;
BEGIN
  -- Only the side that lodged an objection can retract it.
  IF EXISTS (
    SELECT FROM public.act a
      JOIN public.act lodged ON lodged.act_id = o.act_id
    WHERE a.return_id = o.return_id
      AND a.retracts = o.act_id
      AND (a.organisation = lodged.organisation OR a.recorded_by = lodged.recorded_by)
  ) THEN
    RETURN false;
  END IF;
  SELECT r.*
  INTO resolution
  FROM public.objection_resolution r
  WHERE r.objection_id = o.objection_id AND NOT public.is_retracted(o.return_id, r.act_id)
  ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC
  LIMIT 1;
  IF NOT FOUND THEN
    RETURN true;
  END IF;
  IF public.objection_outcome(o.objection_id) IN ('dismissed', 'answered') THEN
    RETURN false;
  END IF;
  -- A case that ended when a revision could still answer an objection is not judged again.
  RETURN NOT EXISTS (
    SELECT FROM public.return_revision v
      JOIN public.planned_return p ON p.return_id = v.return_id AND v.revision <= p.revision
    WHERE v.return_id = o.return_id
      AND v.revision > resolution.revision
      AND o.objection_id = ANY (v.answers)
      AND public.is_ended(v.return_id)
      AND p.state IN ('withdrawn', 'departed', 'departed-outside', 'arrived', 'in-follow-up', 'closed')
  );
END $$;
REVOKE ALL ON FUNCTION is_objection_active FROM PUBLIC;
