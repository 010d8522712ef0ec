-- Whether something that the departure relies on was recorded only after its stated time.
-- Times are typed to the minute, so one minute is allowed.
CREATE FUNCTION is_cleared_afterwards(of_return uuid, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  since CONSTANT timestamptz := departed_at + interval '1 minute';
BEGIN
  IF since > public.guard_now() THEN
    RETURN false;
  END IF;
  RETURN public.is_parent_named_since(of_return, since)
  OR EXISTS (SELECT FROM unnest(public.family_of(of_return)) other WHERE public.was_relative_released_afterwards(of_return, other,
    departed_at))
  OR EXISTS (
    SELECT FROM public.support_confirmation c
    WHERE c.return_id = of_return
      AND CASE
        WHEN c.status = 'standing' THEN c.lead
        AND c.hour_heard_at > since
        ELSE c.ended_at > since
        AND (c.lead AND c.conditional OR c.authority_conditions <> '{}')
      END
  )
  OR EXISTS (
    SELECT FROM public.journey_return r
      JOIN public.journey j USING (journey_id, version)
    WHERE r.return_id = of_return
      AND NOT j.cancelled
      AND j.version = public.newest_journey_version(j.journey_id)
      AND (
        public.receiver_answer(of_return, j.journey_id) = 'accepted'
        AND public.receiver_answer(of_return, j.journey_id, since) <> 'accepted'
        OR NOT public.partners_to_call(of_return, j.journey_id, since) <@ public.partners_to_call(of_return, j.journey_id)
      )
  )
  OR EXISTS (
    SELECT FROM public.act a
    WHERE a.return_id = of_return
      AND a.recorded_at > since
      AND (
        a.kind = 'revise'
        OR EXISTS (SELECT FROM public.evidence e WHERE e.return_id = of_return AND e.act_id = a.act_id AND e.kind = 'EV-12')
        OR EXISTS (
          SELECT FROM public.consent c
          WHERE c.return_id = of_return AND c.act_id = a.act_id AND c.code = 'CN-02' AND c.given
            AND NOT public.is_accompanying(c.person_ref)
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_cleared_afterwards FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_cleared_afterwards TO intake_acts;
