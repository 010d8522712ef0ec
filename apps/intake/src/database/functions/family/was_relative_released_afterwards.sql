-- Whether a relative blocked the departure at its stated time and no longer does.
CREATE FUNCTION was_relative_released_afterwards(of_return uuid, other uuid, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  since CONSTANT timestamptz := departed_at + interval '1 minute';
  hers CONSTANT uuid[] := public.journeys_at(of_return, since);
  was_booked CONSTANT boolean := public.journeys_at(other, since) && hers;
  gone CONSTANT public.departure := public.active_departure(other);
  is_gone_since boolean;
BEGIN
  -- People on one journey are recorded one by one, each with their own time.
  IF gone.departed_at <= since OR gone.journey_id = ANY (hers) THEN
    RETURN false;
  END IF;
  is_gone_since := gone.departure_id IS NOT NULL
  OR EXISTS (SELECT FROM public.closing c WHERE c.return_id = other AND c.recorded_at > since AND NOT public.is_retracted(other, c.act_id));
  IF NOT public.was_separated_from(of_return, other, departed_at) THEN
    -- The second condition is also G-14, but the service cannot see a relative whose case another authority handles.
    RETURN is_gone_since OR NOT was_booked AND NOT public.has_left_family(other) AND public.is_separated_from(of_return, other);
  END IF;
  -- No separation answers child-stays or child-left-behind.
  IF (public.current_review(other)).child IS FALSE AND NOT public.has_parent_elsewhere(other) THEN
    RETURN false;
  END IF;
  IF was_booked THEN
    RETURN is_gone_since OR NOT public.journeys_at(other, 'infinity') && hers OR public.is_parent_named_since(other, since);
  END IF;
  RETURN is_gone_since
  AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27'
  AND (public.is_reviewed_as_adult(of_return) OR public.has_adult_along(of_return));
END $$;
REVOKE ALL ON FUNCTION was_relative_released_afterwards FROM PUBLIC;
