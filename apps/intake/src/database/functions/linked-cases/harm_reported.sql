-- Returns one id for each report that the person was unsafe, never arrived or cannot be traced. No later report cancels a report of danger.
CREATE FUNCTION harm_reported(of_return uuid) RETURNS uuid[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT c.act_id
    FROM public.closing c
    WHERE c.return_id = of_return AND c.reason = 'untraceable' AND NOT public.is_retracted(of_return, c.act_id)
    UNION ALL
    SELECT md5(e.return_id || ' ' || e.version)::uuid
    FROM public.arrival_event e
    WHERE e.return_id = of_return
      AND (
        e.kind = 'concern'
        OR e.detail @> '{"condition": "concern"}'
        OR e.detail @> '{"adverse": true}'
        OR e.detail @> '{"secondInARow": true}'
        AND NOT EXISTS (
          SELECT FROM public.arrival_event v
          WHERE v.return_id = of_return
            AND v.kind = 'follow-up'
            AND v.version > e.version
            AND NOT v.detail @> '{"notReached": true}'
            AND NOT v.detail @> '{"stopped": true}'
        )
        OR e.kind = 'missed'
        AND NOT EXISTS (
          SELECT FROM public.arrival_event c
          WHERE c.return_id = of_return
            AND c.kind = 'confirmed'
            AND NOT EXISTS (
              SELECT FROM public.departure d
              WHERE d.return_id = of_return
                AND d.departed_at > c.at
                AND d.departed_at <= e.at
                AND NOT public.is_retracted(of_return, d.act_id)
            )
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION harm_reported FROM PUBLIC;
