-- Links possible identity matches unless one is locked, which avoids a deadlock.
-- The next signature, departure or rescan finds those it skips.
CREATE FUNCTION hold_unlocked_name_matches() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  alike CONSTANT uuid[] := ARRAY(SELECT n.other FROM public.name_matches(ARRAY[NEW.return_id]) n);
BEGIN
  IF alike = '{}' THEN
    RETURN NULL;
  END IF;
  BEGIN
    PERFORM FROM public.planned_return p WHERE p.return_id = ANY (alike) FOR UPDATE NOWAIT;
  EXCEPTION WHEN lock_not_available THEN
    RETURN NULL;
  END;
  PERFORM public.link_and_hold_cases(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_unlocked_name_matches FROM PUBLIC;
