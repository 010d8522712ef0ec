-- Lists travellers who refused or withdrew consent to a return on a linked case, unless a consent record (EV-12) of a later day answers it.
CREATE FUNCTION refusing_on_linked_cases(of_return uuid) RETURNS SETOF uuid
LANGUAGE plpgsql ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT n.person_ref
    FROM (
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
    );
END $$;
REVOKE ALL ON FUNCTION refusing_on_linked_cases FROM PUBLIC;
