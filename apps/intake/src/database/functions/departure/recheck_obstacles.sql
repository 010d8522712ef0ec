-- Checks G-11: each traveller needs valid pre-departure checks from the last 72 hours, made after any re-confirmation or aborted journey.
-- A failed check of one person is answered only by a check of that person.
CREATE FUNCTION recheck_obstacles(of_return uuid, departed_at timestamptz) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  wish boolean;
BEGIN
  SELECT v.own_wish
  INTO wish
  FROM public.return_revision v
    JOIN public.planned_return p USING (return_id, revision)
  WHERE v.return_id = of_return;
  IF EXISTS (
    SELECT
    FROM
      unnest(
        ARRAY['consent', 'fitness', 'litigation', 'papers-and-plan'] || ARRAY(
          SELECT DISTINCT unnest(s.authority_conditions)
          FROM public.support_confirmation s
          WHERE s.return_id = of_return AND s.status = 'standing'
        )
      ) k (kind)
      CROSS JOIN (
        SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL
        UNION ALL
        SELECT NULL
        WHERE NOT EXISTS (SELECT FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL)
      ) who
    WHERE (k.kind <> 'consent' OR wish)
      AND (
        coalesce(
          (
            SELECT c.outcome = 'fails'
            FROM public.recheck c
            WHERE c.return_id = of_return
              AND c.kind = k.kind
              AND c.person_ref = who.person_ref
              AND c.checked_at <= departed_at
              AND NOT public.is_retracted(of_return, c.act_id)
            ORDER BY c.checked_at DESC, c.outcome
            LIMIT 1
          ),
          false
        )
        OR NOT coalesce(
          (
            SELECT c.outcome = 'holds'
              AND c.checked_at > coalesce(public.reconfirmed_at(of_return), '-infinity')
              AND c.checked_at >= departed_at - interval '72 hours'
              AND (k.kind NOT IN ('papers-and-plan', 'escort-to-arrival-point')
                OR NOT public.is_travel_replanned_since(of_return, c.checked_at))
              AND c.checked_at > coalesce(
                (
                  SELECT max(greatest(e.at, d.departed_at))
                  FROM public.departure_event e
                    JOIN public.departure d USING (return_id, departure_id)
                  WHERE e.return_id = of_return AND e.kind <> 'diverted' AND NOT public.is_retracted(of_return, e.act_id)
                ),
                '-infinity'
              )
            FROM public.recheck c
            WHERE c.return_id = of_return
              AND c.kind = k.kind
              AND (c.person_ref IS NULL OR c.person_ref = who.person_ref)
              AND c.checked_at <= departed_at
              AND NOT public.is_retracted(of_return, c.act_id)
            ORDER BY c.checked_at DESC, c.outcome
            LIMIT 1
          ),
          false
        )
      )
  ) THEN
    RETURN '{G-11}';
  END IF;
  IF public.failed_checks_awaiting_evidence(of_return) <> '{}' THEN
    RETURN '{G-11}';
  END IF;
  RETURN '{}';
END $$;
REVOKE ALL ON FUNCTION recheck_obstacles FROM PUBLIC;
