-- Returns an objection's latest resolution.
-- An answered objection is upheld again if the answering evidence is retracted or the change is reverted.
CREATE FUNCTION objection_outcome(of_objection uuid) RETURNS text
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  latest public.objection_resolution;
  upheld public.objection_resolution;
  a public.return_revision;
  b public.return_revision;
  c public.return_revision;
BEGIN
  SELECT r.*
  INTO latest
  FROM public.objection_resolution r
  WHERE r.objection_id = of_objection AND NOT public.is_retracted(r.return_id, r.act_id)
  ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC
  LIMIT 1;
  IF latest.outcome IS DISTINCT FROM 'answered' THEN
    RETURN latest.outcome;
  END IF;
  SELECT r.*
  INTO upheld
  FROM public.objection_resolution r
  WHERE r.objection_id = of_objection AND r.outcome <> 'answered' AND NOT public.is_retracted(r.return_id, r.act_id)
  ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC
  LIMIT 1;
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  IF EXISTS (
    SELECT FROM public.evidence e
      JOIN public.evidence_retraction x USING (return_id, evidence_id)
    WHERE e.return_id = latest.return_id
      AND (e.outcome = 'favourable' OR NOT public.has_objection_answer(of_objection))
      AND e.revision > upheld.revision
      AND e.revision <= latest.revision
      AND x.revision > latest.revision
  ) THEN
    RETURN upheld.outcome;
  END IF;
  SELECT v.* INTO a FROM public.return_revision v WHERE v.return_id = latest.return_id AND v.revision = upheld.revision;
  SELECT v.* INTO b FROM public.return_revision v WHERE v.return_id = latest.return_id AND v.revision = latest.revision;
  SELECT v.*
  INTO c
  FROM public.return_revision v
    JOIN public.planned_return p USING (return_id, revision)
  WHERE v.return_id = latest.return_id;
  IF EXISTS (SELECT FROM unnest(upheld.about) n (name) WHERE public.differs_between_revisions(a, b, n.name)
    AND NOT public.differs_between_revisions(a, c, n.name)) THEN
    RETURN upheld.outcome;
  END IF;
  RETURN 'answered';
END $$;
REVOKE ALL ON FUNCTION objection_outcome FROM PUBLIC;
GRANT EXECUTE ON FUNCTION objection_outcome TO intake_acts, intake_projections, intake_worker;
