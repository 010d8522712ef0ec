-- Returns the blocking conditions of a journey for one return: its route and times, and whether the family and a child's parent leave too.
-- The legs are encrypted, so it reads the plain summary beside them.
CREATE FUNCTION journey_obstacles(of_return uuid, of_journey uuid, departed_at timestamptz) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  j public.journey;
  obstacles text[] := '{}';
BEGIN
  SELECT x.*
  INTO j
  FROM public.journey x
    JOIN public.journey_return r USING (journey_id, version)
  WHERE x.journey_id = of_journey
    AND r.return_id = of_return
    AND NOT x.cancelled
    AND x.version = (SELECT max(n.version) FROM public.journey n WHERE n.journey_id = of_journey);
  IF j.journey_id IS NULL THEN
    RETURN '{no-journey}';
  END IF;
  obstacles := public.passenger_obstacles(of_return, j, departed_at);
  IF departed_at < j.departs_at - interval '12 hours' OR departed_at >= j.arrives_at THEN
    obstacles := obstacles || 'not-the-journey-planned'::text;
  END IF;
  IF EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
    WHERE p.return_id = of_return
      AND NOT public.has_left_family(other.return_id)
      AND (public.active_departure(other.return_id)).departure_id IS NULL
      AND NOT EXISTS (
        SELECT FROM public.journey_return r
        WHERE r.journey_id = j.journey_id
          AND r.version = j.version
          AND r.return_id = other.return_id
          AND public.may_board(other.return_id, j, departed_at)
          AND public.arrival_obstacles(other.return_id, j.journey_id) = '{}'
      )
      AND NOT public.was_separated_from(of_return, other.return_id, departed_at)
  ) THEN
    obstacles := obstacles || 'G-14'::text;
  END IF;
  IF public.is_parent_in_doubt(of_return)
    OR public.has_parent_elsewhere(of_return)
    AND (
      SELECT bool_or((public.current_review(other.return_id)).safeguards -> 'na' ? 'SG-31')
        AND bool_and(
          (
            public.has_boarded(other.return_id, j.journey_id)
            OR other.state = 'approved'
            AND (
              public.named_parent(of_return) IS NULL
              OR NOT public.waits_for_family(other.return_id, of_return, j, departed_at)
              AND NOT public.strands_child(other.return_id, of_return, j, departed_at)
              AND NOT public.leaves_child_unassessed(other.return_id, of_return, j, departed_at)
            )
            AND public.may_board(other.return_id, j, departed_at)
            AND public.arrival_obstacles(other.return_id, j.journey_id) = '{}'
            AND EXISTS (
              SELECT FROM public.journey_return r
              WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id
            )
          ) IS TRUE
        )
      FROM public.planned_return p
        JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
        JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
      WHERE p.return_id = of_return AND other.case_ref = public.named_parent(of_return)
    ) IS NOT TRUE
  THEN
    obstacles := obstacles || 'without-parent'::text;
  END IF;
  IF 'G-14' <> ALL (obstacles) AND public.strands_child(of_return, of_return, j, departed_at) THEN
    obstacles := obstacles || 'child-stays'::text;
  END IF;
  IF NOT obstacles && '{G-14,child-stays}' AND public.leaves_child_unassessed(of_return, of_return, j, departed_at) THEN
    obstacles := obstacles || 'child-left-behind'::text;
  END IF;
  IF public.is_cleared_afterwards(of_return, departed_at) THEN
    obstacles := obstacles || 'cleared-afterwards'::text;
  END IF;
  RETURN obstacles;
END $$;
REVOKE ALL ON FUNCTION journey_obstacles FROM PUBLIC;
