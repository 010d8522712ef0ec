-- Whether a traveller refused or withdrew consent, on this or a linked case, and no consent record (EV-12) of a later day answers it.
CREATE FUNCTION is_consent_missing(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.is_consent_missing_within(of_return)
  OR EXISTS (
    SELECT FROM (
      SELECT * FROM public.linked_consent_withdrawals(of_return)
      UNION ALL
      SELECT * FROM public.linked_consent_refusals(of_return)
    ) n
    WHERE NOT EXISTS (
      SELECT FROM public.evidence e
      WHERE e.return_id = of_return
        AND e.kind = 'EV-12'
        AND e.basis <> 'stated'
        AND e.valid_from <= (public.guard_now() AT TIME ZONE 'UTC')::date
        AND e.outcome = 'favourable'
        AND e.valid_from > (said_no AT TIME ZONE 'UTC')::date
        AND public.filed_at(e) > said_no
        AND CASE
          WHEN coalesce(e.persons, '{}') = '{}' THEN NOT public.is_accompanying(n.person_ref)
          AND coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)
          ELSE n.person_ref = ANY (e.persons)
        END
        AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
    )
  );
END $$;
REVOKE ALL ON FUNCTION is_consent_missing FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_consent_missing TO intake_acts;
