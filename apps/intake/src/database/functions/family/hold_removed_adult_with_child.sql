-- Holds a return that was removed from a family if a child is added to it later.
-- It reads nothing of the family, so the hold reveals nothing about them.
CREATE FUNCTION hold_removed_adult_with_child() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (
    SELECT FROM public.return_revision v
      CROSS JOIN LATERAL jsonb_array_elements(v.persons) n (person)
    WHERE v.return_id = NEW.return_id
      AND v.revision IN (OLD.revision, NEW.revision)
      AND (
        n.person ->> 'ageBand' IN ('0-11', '12-15', '16-17', 'under-18', 'unknown')
        OR n.person ->> 'countsAsChild' = 'yes'
        OR n.person ->> 'role' = 'principal'
        AND v.facts ->> 'isChild' = 'yes'
      )
    GROUP BY n.person ->> 'personRef', n.person ->> 'ageBand' = 'unknown'
    HAVING min(v.revision) = NEW.revision
  ) THEN
    PERFORM public.hold_for_danger(NEW.return_id, -1 - NEW.guard_version::integer, NULL, NEW.return_id);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_removed_adult_with_child FROM PUBLIC;
