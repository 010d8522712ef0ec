-- Whether the person's departure on this journey is recorded, and no hold, changed fact or closing has come up since.
CREATE FUNCTION has_boarded(of_return uuid, of_journey uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  d public.departure := public.active_departure(of_return);
BEGIN
  RETURN EXISTS (
    SELECT FROM (SELECT * FROM public.journey WHERE journey_id = of_journey ORDER BY version DESC LIMIT 1) j
      JOIN public.journey_return r USING (journey_id, version)
    WHERE r.return_id = of_return AND d.journey_id = of_journey AND d.departed_at >= j.departs_at - interval '12 hours'
  )
  AND NOT EXISTS (
    SELECT FROM public.stop s
    WHERE s.return_id = of_return
      AND s.cause <> 'papers-in-doubt'
      AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id))
  )
  AND NOT EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
      JOIN public.return_revision cleared ON cleared.return_id = p.return_id AND cleared.revision = d.revision
    WHERE p.return_id = of_return AND v.facts <> cleared.facts
  )
  AND NOT EXISTS (SELECT FROM public.closing c WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id));
END $$;
REVOKE ALL ON FUNCTION has_boarded FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_boarded TO intake_acts;
