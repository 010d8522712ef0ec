-- Lists unanswered failed fitness or litigation checks of persons who were since removed from the return.
CREATE FUNCTION failed_checks_of_removed_persons(of_return uuid) RETURNS uuid[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT c.act_id
    FROM public.recheck c
      JOIN (
        VALUES ('fitness', 'EV-17'), ('litigation', 'EV-10')
      ) k (kind, paper)
        ON k.kind = c.kind
      JOIN public.person n
        ON n.return_id = of_return AND n.left_at IS NOT NULL AND coalesce(n.person_ref = c.person_ref, n.left_at >= c.checked_at)
    WHERE c.return_id = of_return
      AND c.outcome = 'fails'
      AND NOT public.is_retracted(of_return, c.act_id)
      AND NOT k.paper = ANY (public.evidence_kinds_since(of_return, c.checked_at, n.person_ref))
  );
END $$;
REVOKE ALL ON FUNCTION failed_checks_of_removed_persons FROM PUBLIC;
