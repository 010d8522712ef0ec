-- Returns when any of these people was first registered on any linked case. Someone who was a child then keeps a child's protection.
CREATE FUNCTION process_started_at(of_return uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT min(p.submitted_at)
    FROM public.planned_return p
    WHERE p.return_id = ANY (
      of_return || ARRAY(
        SELECT f.file_id
        FROM
          (
            SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
            UNION
            SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return
          ) f (file_id)
          JOIN public.person_token y ON y.return_id = f.file_id AND y.identifying
          JOIN public.person_token x ON x.return_id = of_return AND x.token = y.token AND x.identifying
      )
    )
  );
END $$;
REVOKE ALL ON FUNCTION process_started_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION process_started_at TO intake_acts;
