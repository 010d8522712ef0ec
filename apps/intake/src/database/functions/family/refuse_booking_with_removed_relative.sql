-- Refuses to book a removed relative and a member of their former family on one journey or flight.
-- An authority that books the relative learns nothing about another authority's case: that person's departure is refused instead.
CREATE FUNCTION refuse_booking_with_removed_relative() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT FROM public.kept_apart_from(NEW.return_id) k
      JOIN public.planned_return o ON o.return_id = k.other_id
      JOIN public.journey j ON j.journey_id = NEW.journey_id AND j.version = NEW.version
    WHERE NOT j.cancelled
      AND (k.is_removed OR o.organisation = j.organisation)
      AND public.is_booked_alike(k.other_id, j)
      -- A journey on which one of them has left must stay changeable for those who were already on it.
      AND NOT (
        coalesce((public.active_departure(NEW.return_id)).departure_id, (public.active_departure(k.other_id)).departure_id) IS NOT NULL
        AND EXISTS (
          SELECT FROM public.journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version - 1 AND r.return_id = NEW.return_id
        )
      )
  ) THEN
    RAISE EXCEPTION 'A removed relative is on the same journey' USING ERRCODE = 'check_violation', CONSTRAINT = 'kept_apart';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_booking_with_removed_relative FROM PUBLIC;
