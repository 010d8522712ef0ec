-- Returns when a person last withdrew consent, or ended a voluntary return, as the principal of a linked case.
CREATE FUNCTION consent_withdrawn_elsewhere(of_return uuid, of_person uuid) RETURNS timestamptz
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT max(
      greatest(
        -- A refusal by an accompanying person on that case is not this person's.
        CASE
          WHEN NOT EXISTS (
            SELECT FROM public.consent k
            WHERE k.return_id = f.file_id AND k.code = 'CN-01' AND NOT k.given AND public.is_accompanying(k.person_ref)
          )
          OR EXISTS (
            SELECT FROM public.consent k
            WHERE k.return_id = f.file_id AND k.code = 'CN-01' AND NOT k.given AND NOT public.is_accompanying(k.person_ref)
          )
          OR EXISTS (
            SELECT FROM public.recheck c
            WHERE c.return_id = f.file_id
              AND c.kind = 'consent'
              AND c.outcome = 'fails'
              AND NOT public.is_accompanying(c.person_ref)
              AND NOT public.is_retracted(f.file_id, c.act_id)
          )
          OR EXISTS (SELECT FROM public.return_revision v WHERE v.return_id = f.file_id AND v.facts ->> 'consentStatus' = 'withdrawn')
          OR EXISTS (
            SELECT FROM public.evidence e
              LEFT JOIN LATERAL unnest(e.persons) named (person_ref) ON true
            WHERE e.return_id = f.file_id
              AND e.kind = 'EV-12'
              AND e.outcome = 'adverse'
              AND NOT public.is_accompanying(named.person_ref)
              AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = f.file_id AND x.evidence_id = e.evidence_id)
          ) THEN public.consent_withdrawn_within(f.file_id)
        END,
        (
          SELECT max(greatest(w.withdrawn_at, w.recorded_at))
          FROM public.withdrawal w
          WHERE w.return_id = f.file_id
            AND w.by = 'person'
            AND NOT public.is_retracted(f.file_id, w.act_id)
            AND (
              SELECT v.own_wish
              FROM public.return_revision v
                JOIN public.planned_return p USING (return_id, revision)
              WHERE v.return_id = f.file_id
            )
        )
      )
    )
    FROM public.principal_cases_of(of_return, of_person) f
  );
END $$;
REVOKE ALL ON FUNCTION consent_withdrawn_elsewhere FROM PUBLIC;
