-- Whether a traveller refused or withdrew consent on this case, and no consent record (EV-12) of a later day answers it.
CREATE FUNCTION is_consent_missing_within(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    WITH
      paper AS (
        SELECT public.filed_at(e), public.latest_statement_time(e), e.outcome, e.valid_from, coalesce(e.persons, '{}') AS persons
        FROM public.evidence e
        WHERE e.return_id = of_return
          AND e.kind = 'EV-12'
          AND (e.outcome = 'adverse' OR e.basis <> 'stated' AND e.valid_from <= (public.guard_now() AT TIME ZONE 'UTC')::date)
          AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
      ),
      refusal AS (
        SELECT k.person_ref, k.at FROM public.consent k WHERE k.return_id = of_return AND k.code = 'CN-01' AND NOT k.given
        UNION ALL
        SELECT c.person_ref, c.checked_at
        FROM public.recheck c
        WHERE c.return_id = of_return AND c.kind = 'consent' AND c.outcome = 'fails' AND NOT public.is_retracted(of_return, c.act_id)
        UNION ALL
        SELECT n.person_ref, v.recorded_at
        FROM public.return_revision v
          LEFT JOIN public.return_revision b ON b.return_id = v.return_id AND b.revision = v.revision - 1
          LEFT JOIN public.person n ON n.return_id = of_return AND n.role = 'principal'
        WHERE v.return_id = of_return
          AND CASE WHEN ('consentStatus' = ANY (v.changed)) IS NOT FALSE THEN v.facts ->> 'consentStatus' = 'withdrawn' END
          AND b.facts ->> 'consentStatus' IS DISTINCT FROM 'withdrawn'
          -- If an adverse record exists, it gives the date of the refusal.
          AND NOT EXISTS (SELECT FROM paper p WHERE p.outcome = 'adverse')
        -- A refusal stated at registration has no evidence record; a later change of this fact has one.
        UNION ALL
        SELECT n.person_ref, v.recorded_at
        FROM public.return_revision v
          JOIN public.person n USING (return_id)
        WHERE v.return_id = of_return
          AND v.revision = 1
          AND n.role = 'principal'
          AND v.facts ->> 'consentStatus' IN ('refused', 'withdrawn')
        UNION ALL
        SELECT named.person_ref, p.latest_statement_time
        FROM paper p
          LEFT JOIN LATERAL unnest(p.persons) named (person_ref) ON true
        WHERE p.outcome = 'adverse'
      )
    SELECT FROM (SELECT coalesce(public.entered_again(x.person_ref), x.person_ref) AS person_ref, x.at FROM refusal x) r
      LEFT JOIN public.person n ON n.return_id = of_return AND r.person_ref IS NULL AND n.left_at IS NULL
    -- A person removed from the return no longer counts, because no later consent could name them.
    WHERE NOT EXISTS (SELECT FROM public.person x WHERE x.person_ref = r.person_ref AND x.left_at IS NOT NULL)
      AND NOT EXISTS (
        SELECT FROM paper p
        WHERE p.outcome = 'favourable'
          AND p.valid_from > (r.at AT TIME ZONE 'UTC')::date
          AND p.filed_at > r.at
          AND (
            (p.persons = '{}' AND NOT public.is_accompanying(coalesce(r.person_ref, n.person_ref)))
            OR coalesce(r.person_ref, n.person_ref) = ANY (p.persons)
          )
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_consent_missing_within FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_consent_missing_within TO intake_acts;
