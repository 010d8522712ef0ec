-- Suspends every approval that a new suspension order covers (G-08). It skips the full evaluation, so that a large order finishes in time.
CREATE FUNCTION suspend_under_order() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  ids uuid[];
  fallen uuid[];
BEGIN
  PERFORM public.require_read_committed();
  ids := ARRAY(
    SELECT p.return_id
    FROM public.planned_return p
      LEFT JOIN public.return_revision v USING (return_id, revision)
    WHERE (NEW.organisation IS NULL OR NEW.organisation = p.organisation)
      AND (NEW.country IS NULL OR NEW.country = v.destination_country OR v.return_id IS NULL)
      AND p.state NOT IN ('draft', 'closed', 'withdrawn')
    ORDER BY p.return_id
    FOR UPDATE OF p
  );
  UPDATE public.planned_return p SET next_change_at = public.guard_now() WHERE p.return_id = ANY (ids);
  WITH suspended AS (
    INSERT INTO public.approval_suspension (approval_id, return_id, causes, suspended_at)
    SELECT l.approval_id, l.return_id, '{G-08}', public.guard_now()
    FROM unnest(ids) i (return_id)
      CROSS JOIN LATERAL (
        SELECT x.approval_id, x.return_id FROM public.approval x WHERE x.return_id = i.return_id ORDER BY x.seq DESC LIMIT 1
      ) l
    WHERE (public.active_departure(l.return_id)).departure_id IS NULL
    ON CONFLICT DO NOTHING
    RETURNING return_id
  )
  SELECT ARRAY(SELECT return_id FROM suspended ORDER BY 1) INTO fallen;
  -- In batches, because all linked cases of one statement are compared with each other.
  FOR n IN 1..cardinality(fallen) BY 200 LOOP
    UPDATE public.planned_return p
    SET state = 'suspended',
      state_reasons = '{G-08}',
      state_as_of = public.guard_now(),
      state_since = public.guard_now()
    WHERE p.return_id = ANY (fallen[n:n + 199])
      AND p.state IN ('approved', 'under-review', 'blocked', 'awaiting-support', 'ready-for-decision');
  END LOOP;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION suspend_under_order FROM PUBLIC;
