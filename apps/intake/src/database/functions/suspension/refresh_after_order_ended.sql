-- Schedules the returns covered by an ended suspension order for a state refresh.
CREATE FUNCTION refresh_after_order_ended() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.planned_return p
  SET next_change_at = public.guard_now()
  WHERE p.return_id = ANY (
    ARRAY(
      SELECT q.return_id
      FROM public.planned_return q
        JOIN public.suspension_order o ON o.suspension_order_id = NEW.suspension_order_id
        LEFT JOIN public.return_revision v ON v.return_id = q.return_id AND v.revision = q.revision
      WHERE (o.organisation IS NULL OR o.organisation = q.organisation)
        AND (o.country IS NULL OR o.country = v.destination_country OR v.return_id IS NULL)
        AND q.state NOT IN ('draft', 'closed', 'withdrawn')
      ORDER BY q.return_id
      FOR UPDATE OF q
    )
  );
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refresh_after_order_ended FROM PUBLIC;
