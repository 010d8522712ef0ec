-- Returns the review that decides who counts as a child.
-- Someone who left as an adult stays one when their documents expire, unless their age is disputed.
CREATE FUNCTION review_of_age(of_return uuid) RETURNS risk_review
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  present CONSTANT public.risk_review := public.current_review(of_return);
  left_at integer;
  former public.risk_review;
BEGIN
  IF present.safeguards -> 'na' ? 'SG-31' THEN
    RETURN present;
  END IF;
  left_at := (public.active_departure(of_return)).revision;
  IF left_at IS NULL OR public.is_disputed_since(of_return, left_at, '{EV-21,EV-28}') THEN
    RETURN present;
  END IF;
  SELECT r.*
  INTO former
  FROM public.risk_review r
    JOIN public.return_revision was USING (return_id, revision)
    JOIN public.planned_return p ON p.return_id = r.return_id
    JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
  WHERE r.return_id = of_return
    AND r.revision = left_at
    AND NOT v.facts @> '{"isChild": "yes"}'
    AND (v.facts ? 'ageBand', v.facts -> 'ageInDoubt', v.facts -> 'dependentChildren') IS NOT DISTINCT FROM (
      was.facts ? 'ageBand',
      was.facts -> 'ageInDoubt',
      was.facts -> 'dependentChildren'
    )
  ORDER BY r.version DESC
  LIMIT 1;
  RETURN CASE
    WHEN former.safeguards -> 'na' ? 'SG-31' THEN former
    ELSE present
  END;
END $$;
REVOKE ALL ON FUNCTION review_of_age FROM PUBLIC;
GRANT EXECUTE ON FUNCTION review_of_age TO intake_acts, intake_projections, intake_worker;
