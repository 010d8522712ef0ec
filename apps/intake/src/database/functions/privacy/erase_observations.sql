-- Deletes what monitors observed of a case. A mission is deleted with its last case, and only its issued recommendations stay.
CREATE FUNCTION erase_observations(of_return uuid) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  missions uuid[];
BEGIN
  -- Locked, so that of two cases that are erased at once the second sees that it is the last.
  missions := ARRAY(
    SELECT m.mission_id FROM public.mission m
    WHERE m.mission_id IN (SELECT c.mission_id FROM public.mission_case c WHERE c.return_id = of_return)
    ORDER BY m.mission_id
    FOR UPDATE
  );
  DELETE FROM public.mission_observation o WHERE o.return_id = of_return;
  DELETE FROM public.mission_case c WHERE c.return_id = of_return;
  missions := ARRAY(SELECT m.id FROM unnest(missions) m (id) WHERE NOT EXISTS (SELECT FROM public.mission_case c WHERE c.mission_id = m.id));
  DELETE FROM public.recommendation r WHERE r.mission_id = ANY (missions) AND r.issued_at IS NULL;
  DELETE FROM public.mission m WHERE m.mission_id = ANY (missions);
END $$;
REVOKE ALL ON FUNCTION erase_observations FROM PUBLIC;
