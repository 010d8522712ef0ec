-- Lists the kinds that need content, but have a favourable record without it, filed up to the given revision or at any time.
-- A record with content replaces such a record for its own persons and safeguards. An earlier one does not, because it may be outdated.
CREATE FUNCTION kinds_without_content(of_return uuid, up_to integer DEFAULT NULL) RETURNS text[]
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  last_day CONSTANT date := (
    SELECT coalesce(v.window_latest, (public.guard_now() AT TIME ZONE 'UTC')::date)
    FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
    WHERE p.return_id = of_return
  );
  valid public.evidence;
  with_content public.evidence[] := '{}';
  without_content public.evidence[] := '{}';
BEGIN
  -- Every snapshot of a reviewed case calls this function, so each record's content is looked up only once.
  FOR valid IN
    SELECT e.*
    FROM public.evidence e
    WHERE e.return_id = of_return
      AND e.kind IN ('EV-01', 'EV-02', 'EV-34', 'EV-11', 'EV-12', 'EV-17', 'EV-18')
      AND e.outcome = 'favourable'
      AND coalesce(e.valid_until >= last_day, true)
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
  LOOP
    IF public.has_content(valid) THEN
      with_content := with_content || valid;
    ELSIF coalesce(valid.revision <= up_to, true) THEN
      without_content := without_content || valid;
    END IF;
  END LOOP;
  IF cardinality(without_content) = 0 THEN
    RETURN '{}';
  END IF;
  RETURN ARRAY(
    SELECT DISTINCT u.kind
    FROM unnest(without_content) u
      LEFT JOIN LATERAL unnest(public.persons_concerned(u)) n (person_ref) ON true
      LEFT JOIN LATERAL unnest(u.safeguards) s (code) ON true
    -- With NOT EXISTS, the planner would read all persons.
    WHERE (SELECT x.left_at FROM public.person x WHERE x.person_ref = n.person_ref) IS NULL
      AND (s.code IS NULL OR ((public.current_review(of_return)).safeguards -> 'na' ? s.code) IS NOT TRUE)
      AND NOT EXISTS (
        SELECT FROM unnest(with_content) c
        WHERE c.kind = u.kind
          AND c.revision >= u.revision
          AND coalesce(n.person_ref = ANY (public.persons_concerned(c)), true)
          AND (s.code IS NULL OR s.code = ANY (c.safeguards))
      )
    ORDER BY 1
  );
END $$;
REVOKE ALL ON FUNCTION kinds_without_content FROM PUBLIC;
GRANT EXECUTE ON FUNCTION kinds_without_content TO intake_acts;
