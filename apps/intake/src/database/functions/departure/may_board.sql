-- Whether a relative would pass their own departure checks.
-- The family guards ask this, so that nobody leaves while a relative is kept back.
CREATE FUNCTION may_board(of_return uuid, j journey, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN NOT public.is_parent_in_doubt(of_return)
  AND coalesce(
    public.objection_window_end(of_return) <= departed_at
    AND public.recheck_obstacles(of_return, departed_at) = '{}'
    AND public.consent_obstacles(of_return) = '{}',
    false
  )
  AND cardinality(public.journeys_at(of_return, 'infinity')) < 2
  AND NOT public.is_cleared_afterwards(of_return, departed_at)
  AND public.passenger_obstacles(of_return, j, departed_at) = '{}'
  AND public.are_all_identified(of_return)
  AND NOT public.leaves_child_of_former_family(of_return)
  AND (
    SELECT public.signature_obstacles(of_return, a.decision_revision, a.attempt) = '{}'
    FROM public.approval a
    WHERE a.return_id = of_return
    ORDER BY a.seq DESC
    LIMIT 1
  ) IS TRUE;
END $$;
REVOKE ALL ON FUNCTION may_board FROM PUBLIC;
