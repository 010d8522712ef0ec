-- Lists the lead and the receiving partner (SV-01), if they have no account and were not told the journey's current legs by telephone.
-- No call is due without consent to inform the partner (CN-02), which blocks the departure by itself.
CREATE FUNCTION partners_to_call(of_return uuid, of_journey uuid, recorded_until timestamptz DEFAULT 'infinity') RETURNS uuid[]
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    WITH confirmed AS (
      SELECT c.partner_id, c.lead, c.services, c.by_liaison, c.received_at
      FROM public.planned_return p
        JOIN public.return_revision v USING (return_id, revision)
        JOIN public.support_confirmation c USING (return_id)
      WHERE p.return_id = of_return AND c.status = 'standing' AND c.country = v.destination_country
    )
    SELECT DISTINCT meeting.partner_id
    FROM (
      (SELECT * FROM confirmed c WHERE c.lead ORDER BY c.received_at DESC LIMIT 1)
      UNION ALL
      (SELECT * FROM confirmed c WHERE 'SV-01' = ANY (c.services) ORDER BY c.lead DESC, c.received_at DESC LIMIT 1)
    ) meeting,
      (
        SELECT coalesce(r.legs_since, r.version) AS since
        FROM public.journey_return r
        WHERE r.journey_id = of_journey AND r.return_id = of_return
        ORDER BY r.version DESC
        LIMIT 1
      ) legs
    WHERE CASE
      WHEN meeting.by_liaison THEN NOT public.lacks_consent_to_inform_partner(of_return)
      AND NOT EXISTS (
        SELECT FROM public.act a
          JOIN public.support_confirmation c ON c.return_id = a.return_id AND c.confirmation_id::text = a.payload ->> 'confirmationId'
        WHERE a.return_id = of_return
          AND a.kind = 'call-partner'
          AND a.payload ->> 'journeyId' = of_journey::text
          AND (a.payload ->> 'version')::integer >= legs.since
          AND a.payload ->> 'result' = 'passed-on'
          AND a.recorded_at <= recorded_until
          AND c.partner_id = meeting.partner_id
      )
    END
  );
END $$;
REVOKE ALL ON FUNCTION partners_to_call FROM PUBLIC;
GRANT EXECUTE ON FUNCTION partners_to_call TO intake_acts;
