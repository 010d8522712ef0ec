-- Applies hold_linked_cases() to all returns that one statement changed.
CREATE FUNCTION hold_after_linked_case_change() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  ids uuid[];
BEGIN
  ids := ARRAY(
    SELECT c.return_id
    FROM
      (
        SELECT n.return_id, n.state, n.guard_version, n.revision FROM after n
        EXCEPT
        SELECT o.return_id, o.state, o.guard_version, o.revision FROM before o
      ) c
      CROSS JOIN LATERAL (SELECT FROM public.earlier_file f WHERE f.earlier_id = c.return_id OR f.return_id = c.return_id LIMIT 1) linked
  );
  IF ids <> '{}' THEN
    PERFORM public.hold_linked_cases(ids);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_after_linked_case_change FROM PUBLIC;
