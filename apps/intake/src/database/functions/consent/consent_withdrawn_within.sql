-- Returns when consent was last withdrawn on this case: by a changed fact, CN-01, a failed check or a switch to forced return. Someone who
-- never consented, or refuses again, does not restart the cooling-off period (T-09).
CREATE FUNCTION consent_withdrawn_within(of_return uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN greatest(
    (
      SELECT max(v.recorded_at)
      FROM public.return_revision v
        LEFT JOIN public.return_revision b ON b.return_id = v.return_id AND b.revision = v.revision - 1
      WHERE v.return_id = of_return
        AND (v.changed && '{consentStatus,returnBasis}') IS NOT FALSE
        AND (
          (
            b.facts ->> 'consentStatus' = 'given'
            AND (v.facts ->> 'consentStatus' IS DISTINCT FROM 'given' OR (b.own_wish AND NOT v.own_wish))
          )
          OR (v.facts ->> 'consentStatus' = 'withdrawn' AND b.facts ->> 'consentStatus' IS DISTINCT FROM 'withdrawn')
        )
    ),
    (
      WITH
        no AS (
          SELECT k.person_ref, k.at, a.recorded_at
          FROM public.consent k
            JOIN public.act a USING (act_id)
          WHERE k.return_id = of_return AND k.code = 'CN-01' AND NOT k.given
          UNION ALL
          SELECT c.person_ref, c.checked_at, a.recorded_at
          FROM public.recheck c
            JOIN public.act a USING (act_id)
          WHERE c.return_id = of_return AND c.kind = 'consent' AND c.outcome = 'fails' AND NOT public.is_retracted(of_return, c.act_id)
        ),
        yes AS (
          SELECT k.person_ref, k.at FROM public.consent k WHERE k.return_id = of_return AND k.code = 'CN-01' AND k.given
          UNION ALL
          SELECT named.person_ref, e.valid_from::timestamp AT TIME ZONE 'UTC'
          FROM public.evidence e
            LEFT JOIN LATERAL unnest(e.persons) named (person_ref) ON true
          WHERE e.return_id = of_return AND e.kind = 'EV-12' AND e.outcome = 'favourable'
          UNION ALL
          SELECT NULL, v.recorded_at
          FROM public.return_revision v
            LEFT JOIN public.return_revision b ON b.return_id = v.return_id AND b.revision = v.revision - 1
          WHERE v.return_id = of_return AND v.facts ->> 'consentStatus' = 'given' AND b.facts ->> 'consentStatus' IS DISTINCT FROM 'given'
        )
      SELECT max(n.at)
      FROM no n
        JOIN yes y ON (y.person_ref IS NULL OR n.person_ref IS NULL OR y.person_ref = n.person_ref) AND y.at <= n.recorded_at
      -- Ordered by recording time, so that a backdated refusal cannot shorten the period.
      WHERE NOT EXISTS (
        SELECT FROM no earlier
        WHERE earlier.at >= y.at
          AND earlier.recorded_at < n.recorded_at
          AND (earlier.person_ref IS NULL OR earlier.person_ref = n.person_ref)
      )
    )
  );
END $$;
REVOKE ALL ON FUNCTION consent_withdrawn_within FROM PUBLIC;
GRANT EXECUTE ON FUNCTION consent_withdrawn_within TO intake_acts;
