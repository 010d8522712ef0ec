-- Whether a child's named parent can no longer travel with them.
CREATE FUNCTION is_named_parent_gone(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  named uuid := public.named_parent(of_return);
BEGIN
  RETURN named IS NOT NULL
  AND NOT EXISTS (
    SELECT FROM public.planned_return p
    WHERE p.case_ref = named
      AND p.party_id = (SELECT c.party_id FROM public.planned_return c WHERE c.return_id = of_return)
      AND p.state NOT IN ('closed', 'withdrawn', 'refused')
      AND public.is_reviewed_as_adult(p.return_id)
      AND (
        (public.active_departure(p.return_id)).departure_id IS NULL
        OR EXISTS (
          SELECT FROM public.journey_return r
          WHERE r.return_id = of_return
            AND r.version = (SELECT max(j.version) FROM public.journey j WHERE j.journey_id = r.journey_id)
            AND public.has_boarded(p.return_id, r.journey_id)
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_named_parent_gone FROM PUBLIC;
