-- Returns the lead partner's answer about a journey's other receiver or new arrival point: awaited, accepted or refused. null if there is
-- nothing to accept. An answer to an earlier question, or by a former lead partner, does not count.
CREATE FUNCTION receiver_answer(of_return uuid, of_journey uuid, recorded_until timestamptz DEFAULT 'infinity') RETURNS text
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  since integer := (
    SELECT r.to_accept_since
    FROM public.journey_return r
    WHERE r.journey_id = of_journey AND r.return_id = of_return
    ORDER BY r.version DESC
    LIMIT 1
  );
BEGIN
  IF since IS NULL THEN
    RETURN NULL;
  END IF;
  RETURN coalesce(
    (
      SELECT a.payload ->> 'answer'
      FROM public.act a
        JOIN public.support_confirmation c ON c.return_id = a.return_id AND c.confirmation_id::text = a.payload ->> 'confirmationId'
      WHERE a.return_id = of_return
        AND a.kind = 'answer-receiver'
        AND a.payload ->> 'journeyId' = of_journey::text
        AND (a.payload ->> 'version')::integer >= since
        AND a.recorded_at <= recorded_until
        AND c.status = 'standing'
        AND c.lead
      ORDER BY a.recorded_at DESC, a.act_id DESC
      LIMIT 1
    ),
    'awaited'
  );
END $$;
REVOKE ALL ON FUNCTION receiver_answer FROM PUBLIC;
GRANT EXECUTE ON FUNCTION receiver_answer TO intake_acts;
