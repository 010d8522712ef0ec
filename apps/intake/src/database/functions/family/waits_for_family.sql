-- Whether the family guard (G-14) keeps this return from the journey because of a relative other than the one now leaving.
CREATE FUNCTION waits_for_family(of_return uuid, leaving uuid, j journey, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id NOT IN (of_return, leaving)
    WHERE p.return_id = of_return
      AND NOT public.has_left_family(other.return_id)
      AND NOT public.was_separated_from(of_return, other.return_id, departed_at)
      AND (public.active_departure(other.return_id)).departure_id IS NULL
      AND (
        other.state = 'approved'
        AND public.clearance(other.return_id, public.guard_now()) = '{}'
        AND public.may_board(other.return_id, j, departed_at)
        AND public.arrival_obstacles(other.return_id, j.journey_id) = '{}'
        AND EXISTS (
          SELECT FROM public.journey_return r
          WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id
        )
      ) IS NOT TRUE
  );
END $$;
REVOKE ALL ON FUNCTION waits_for_family FROM PUBLIC;
