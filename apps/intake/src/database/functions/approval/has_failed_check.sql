-- Whether a required pre-departure check failed and is still unanswered. A failed consent check is handled by consent_obstacles().
CREATE FUNCTION has_failed_check(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  -- Fast path: this runs on every read, and few cases have a failed check.
  IF NOT EXISTS (SELECT FROM public.recheck c WHERE c.return_id = of_return AND c.outcome = 'fails') THEN
    RETURN false;
  END IF;
  RETURN public.failed_checks_awaiting_evidence(of_return) <> '{}'
  OR EXISTS (
    SELECT FROM public.recheck c
      LEFT JOIN public.person n ON n.return_id = of_return AND n.left_at IS NULL
    WHERE c.return_id = of_return
      AND c.outcome = 'fails'
      AND NOT public.is_retracted(of_return, c.act_id)
      AND (c.person_ref IS NULL OR c.person_ref = n.person_ref)
      AND (
        c.kind IN ('fitness', 'litigation', 'papers-and-plan')
        OR EXISTS (
          SELECT FROM public.support_confirmation s
          WHERE s.return_id = of_return AND s.status = 'standing' AND c.kind = ANY (s.authority_conditions)
        )
      )
      AND NOT EXISTS (
        SELECT FROM public.recheck h
        WHERE h.return_id = of_return
          AND h.kind = c.kind
          AND h.outcome = 'holds'
          AND h.checked_at > c.checked_at
          AND (h.person_ref = n.person_ref OR h.person_ref IS NULL AND c.person_ref IS NULL)
          AND NOT public.is_retracted(of_return, h.act_id)
      )
  );
END $$;
REVOKE ALL ON FUNCTION has_failed_check FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_failed_check TO intake_acts, intake_projections, intake_worker;
