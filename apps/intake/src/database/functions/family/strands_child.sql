-- Whether a child of this return is booked on the journey but could not leave on it.
CREATE FUNCTION strands_child(of_return uuid, leaving uuid, j journey, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  child public.planned_return;
BEGIN
  FOR child IN SELECT c.*
  FROM public.planned_return p
    JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
    JOIN public.planned_return c ON c.party_id = p.party_id AND c.return_id NOT IN (of_return, leaving)
    JOIN public.journey_return r ON r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = c.return_id
  WHERE p.return_id = of_return LOOP
    CONTINUE WHEN
      NOT public.may_be_child_of(child.return_id, of_return)
      OR (public.active_departure(child.return_id)).departure_id IS NOT NULL;
    IF NOT public.is_cleared_for_journey(child, j, departed_at) OR public.waits_for_family(child.return_id, of_return, j, departed_at) THEN
      RETURN true;
    END IF;
  END LOOP;
  RETURN false;
END $$;
REVOKE ALL ON FUNCTION strands_child FROM PUBLIC;
