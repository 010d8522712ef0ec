-- Lists failed fitness or litigation checks of travellers that no later certificate (EV-17) or court record (EV-10) answers.
CREATE FUNCTION failed_checks_awaiting_evidence(of_return uuid) RETURNS uuid[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT c.recheck_id
    FROM public.recheck c
      JOIN (
        VALUES ('fitness', 'EV-17'), ('litigation', 'EV-10')
      ) k (kind, paper)
        ON k.kind = c.kind
    WHERE c.return_id = of_return
      AND c.outcome = 'fails'
      AND NOT public.is_retracted(of_return, c.act_id)
      AND NOT EXISTS (
        SELECT FROM public.person n
        WHERE n.person_ref = c.person_ref
          AND n.left_at IS NOT NULL
          AND NOT EXISTS (
            SELECT FROM public.person later
            WHERE later.return_id = of_return
              AND later.left_at IS NULL
              AND (later.role = n.role OR later.person_ref = public.entered_again(n.person_ref) OR n.erased_at <= later.added_at)
              AND later.added_at >= c.checked_at
              AND NOT k.paper = ANY (public.evidence_kinds_since(of_return, c.checked_at, later.person_ref))
          )
      )
      AND (
        NOT k.paper = ANY (public.evidence_kinds_since(of_return, c.checked_at, c.person_ref))
        -- A failed check that names nobody may concern any traveller.
        OR c.kind = 'fitness'
        AND c.person_ref IS NULL
        AND EXISTS (
          SELECT FROM public.person n
          WHERE n.return_id = of_return
            AND n.left_at IS NULL
            AND NOT k.paper = ANY (public.evidence_kinds_since(of_return, c.checked_at, n.person_ref))
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION failed_checks_awaiting_evidence FROM PUBLIC;
GRANT EXECUTE ON FUNCTION failed_checks_awaiting_evidence TO intake_acts;
