-- Lists the partners behind these confirmations that read the handover, and whether the person has been met.
CREATE FUNCTION handover_readers_among(promises uuid[]) RETURNS TABLE (return_id uuid, partner_id uuid, organisation text,
  may_be_there boolean)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT
      c.return_id, c.partner_id, c.organisation,
      EXISTS (
        SELECT FROM public.arrival_event a
        WHERE a.return_id = c.return_id
          AND (
            a.kind IN ('confirmed', 'follow-up')
            OR a.partner_id = c.partner_id
            AND (a.kind = 'concern' OR a.detail @> '{"cause": "met-unawaited"}')
          )
      )
    FROM public.support_confirmation c
      JOIN public.planned_return p ON p.return_id = c.return_id
      CROSS JOIN LATERAL (
        SELECT FROM public.audit_entry e
        WHERE e.subject = p.case_ref::text
          AND e.organisation = c.organisation
          AND (
            e.action = 'handover.read'
            AND e.detail ->> 'outcome' = 'read'
            OR e.detail ->> 'purpose' = 'emergency'
            AND array_to_string(e.roles, ',') LIKE '%partner-%'
          )
        LIMIT 1
      ) has_read
    WHERE c.confirmation_id = ANY (promises);
END $$;
REVOKE ALL ON FUNCTION handover_readers_among FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_readers_among TO intake_projections;
