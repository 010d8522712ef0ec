-- Lists the kinds of favourable evidence that can answer an event.
-- A record must be filed after the event, not dated before it, valid for the travel window, and about the given person.
-- Hearsay does not count where a bar depends on it.
CREATE FUNCTION evidence_kinds_since(of_return uuid, since timestamptz, about uuid) RETURNS text[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT DISTINCT e.kind
    FROM public.evidence e
      JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
      JOIN public.planned_return p ON p.return_id = e.return_id
      JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
    WHERE e.return_id = of_return
      AND e.outcome = 'favourable'
      AND (e.basis <> 'stated' OR e.kind NOT IN ('EV-10', 'EV-17', 'EV-20'))
      AND filed.recorded_at > since
      AND e.valid_from >= (since AT TIME ZONE 'UTC')::date
      AND coalesce(e.valid_until >= v.window_latest, true)
      AND coalesce(about = ANY (public.persons_concerned(e)), true)
      AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
  );
END $$;
REVOKE ALL ON FUNCTION evidence_kinds_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION evidence_kinds_since TO intake_acts, intake_projections, intake_worker;
