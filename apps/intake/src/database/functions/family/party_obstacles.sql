-- Returns G-14 while a family member who has not left is neither cleared nor separated by a decision.
CREATE FUNCTION party_obstacles(of_return uuid, at timestamptz, departed_at timestamptz DEFAULT 'infinity'::timestamptz) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
    WHERE p.return_id = of_return
      AND NOT public.has_left_family(other.return_id)
      AND (public.active_departure(other.return_id)).departure_id IS NULL
      AND NOT (other.state = 'approved' AND public.clearance(other.return_id, at) = '{}')
      AND NOT public.was_separated_from(of_return, other.return_id, departed_at)
  ) THEN
    RETURN '{G-14}';
  END IF;
  RETURN '{}';
END $$;
REVOKE ALL ON FUNCTION party_obstacles FROM PUBLIC;
