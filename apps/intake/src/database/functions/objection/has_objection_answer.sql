-- Whether an upheld objection has been met by new evidence or by a change in what it concerns.
CREATE FUNCTION has_objection_answer(of_objection uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  upheld public.objection_resolution;
  a public.return_revision;
  b public.return_revision;
BEGIN
  SELECT r.*
  INTO upheld
  FROM public.objection_resolution r
  WHERE r.objection_id = of_objection AND r.outcome <> 'answered' AND NOT public.is_retracted(r.return_id, r.act_id)
  ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC
  LIMIT 1;
  IF NOT FOUND OR upheld.outcome = 'dismissed' THEN
    RETURN false;
  END IF;
  IF EXISTS (
    SELECT FROM public.evidence e
    WHERE e.return_id = upheld.return_id
      AND e.revision > upheld.revision
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
  ) THEN
    RETURN true;
  END IF;
  SELECT v.* INTO a FROM public.return_revision v WHERE v.return_id = upheld.return_id AND v.revision = upheld.revision;
  SELECT v.*
  INTO b
  FROM public.return_revision v
    JOIN public.planned_return p USING (return_id, revision)
  WHERE v.return_id = upheld.return_id;
  RETURN EXISTS (SELECT FROM unnest(upheld.about) n (name) WHERE public.differs_between_revisions(a, b, n.name));
END $$;
REVOKE ALL ON FUNCTION has_objection_answer FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_objection_answer TO intake_acts;
