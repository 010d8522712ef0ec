-- Whether another return is approved, cleared and booked on this journey.
CREATE FUNCTION is_cleared_for_journey(other planned_return, j journey, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    other.state = 'approved'
    AND public.clearance(other.return_id, public.guard_now()) = '{}'
    AND public.may_board(other.return_id, j, departed_at)
    AND public.arrival_obstacles(other.return_id, j.journey_id) = '{}'
    AND EXISTS (
      SELECT FROM public.journey_return r
      WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id
    )
  ) IS TRUE;
END $$;
REVOKE ALL ON FUNCTION is_cleared_for_journey FROM PUBLIC;
