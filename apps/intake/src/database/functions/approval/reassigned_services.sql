-- Lists services that another partner or site now provides in place of an ended confirmation, and since when both facts were known.
CREATE FUNCTION reassigned_services(of_return uuid) RETURNS TABLE (confirmation_id uuid, service text, since timestamptz)
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT
      c.confirmation_id, s.code,
      greatest(
        c.received_at,
        (
          SELECT min(n.stands_since)
          FROM public.support_confirmation n
          WHERE n.return_id = of_return
            AND concat(
              n.partner_id,
              CASE
                WHEN s.code = ANY ('{SV-03,SV-04,SV-12}') THEN n.site_id
              END
            ) = ANY (keeping.keepers)
            AND s.code = ANY (n.services)
            AND (n.status = 'standing' OR n.received_at > c.received_at)
        )
      )
    FROM public.support_confirmation c
      CROSS JOIN LATERAL unnest(c.services) s (code)
      CROSS JOIN LATERAL (
        SELECT array_agg(
          concat(
            n.partner_id,
            CASE
              WHEN s.code = ANY ('{SV-03,SV-04,SV-12}') THEN n.site_id
            END
          )
        ) AS keepers
        FROM public.support_confirmation n
        WHERE n.return_id = of_return AND n.status = 'standing' AND s.code = ANY (n.services)
      ) keeping
    WHERE c.return_id = of_return
      AND c.status <> 'standing'
      AND concat(
        c.partner_id,
        CASE
          WHEN s.code = ANY ('{SV-03,SV-04,SV-12}') THEN c.site_id
        END
      ) <> ALL (keeping.keepers);
END $$;
REVOKE ALL ON FUNCTION reassigned_services FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reassigned_services TO intake_acts, intake_projections, intake_worker;
