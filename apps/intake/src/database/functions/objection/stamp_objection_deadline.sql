-- Stores the last day to object when someone is notified, so that a later change of calendar cannot shorten it.
-- A notification recorded more than two working days late extends the period.
CREATE FUNCTION stamp_objection_deadline() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.last_day_ends_at := public.end_of_days_to_object(
    NEW.return_id, NEW.told_at,
    public.days_to_object(NEW.return_id, NEW.decision_revision)
  );
  NEW.last_day_ends_at := greatest(
    NEW.last_day_ends_at,
    public.end_of_days_to_object(NEW.return_id, public.guard_now(), public.days_to_object(NEW.return_id, NEW.decision_revision) - 2),
    -- A retracted notification counts too: the person may hold its letter.
    (
      SELECT max(n.last_day_ends_at)
      FROM public.notified n
      WHERE n.return_id = NEW.return_id
        AND n.decision_revision = NEW.decision_revision
        AND n.attempt = NEW.attempt
        AND n.understood
        AND n.told && NEW.told
    )
  );
  NEW.last_day := (NEW.last_day_ends_at AT TIME ZONE (public.calendar_of(NEW.return_id)).time_zone)::date - 1;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION stamp_objection_deadline FROM PUBLIC;
