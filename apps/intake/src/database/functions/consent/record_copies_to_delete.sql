-- Lists partners that read a handover under a consent which has stopped counting without a refusal on that case: the person refused on a
-- linked case, or the consent needs a guardian. It records each cause, so that they are notified only once.
CREATE FUNCTION record_copies_to_delete(ids uuid[]) RETURNS TABLE (case_ref uuid, authority text, of_code text, partners text[])
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  visible CONSTANT uuid[] := ARRAY(
    SELECT id FROM unnest(ids) id WHERE pg_has_role(session_user, 'intake_worker', 'MEMBER') OR public.is_own_or_invited(id)
  );
  persons CONSTANT uuid[] := ARRAY(
    SELECT k.person_ref FROM public.consent k WHERE k.return_id = ANY (visible)
    UNION
    SELECT unnest(ARRAY[m.person_ref, m.other_ref]) FROM public.matched_person m WHERE m.return_id = ANY (visible) AND m.is_certain
  );
BEGIN
  IF persons = '{}' THEN
    RETURN;
  END IF;
  RETURN QUERY WITH
      refused AS MATERIALIZED (
        SELECT n.person_ref, c.code, s.causes AS noes
        FROM public.person n,
          unnest('{CN-02,CN-04}'::text[]) c (code),
          public.consent_status(n.person_ref, c.code) s
        WHERE n.person_ref = ANY (persons) AND n.erased_at IS NULL AND s.status IN ('refused-on-linked-case', 'needs-guardian')
      ),
      untold AS (
        INSERT INTO public.refusal_told AS t (person_ref, code, noes)
        SELECT * FROM refused r ORDER BY 1, 2
        ON CONFLICT (person_ref, code) DO UPDATE SET noes = excluded.noes WHERE NOT t.noes && excluded.noes
        RETURNING t.person_ref, t.code
      )
    SELECT p.case_ref, p.organisation, u.code, array_agg(DISTINCT e.organisation)
    FROM untold u
      JOIN public.person n USING (person_ref)
      JOIN public.planned_return p USING (return_id)
      JOIN public.audit_entry e ON e.subject = p.case_ref::text
    WHERE
      (
        e.action = 'handover.read'
        AND e.detail ->> 'outcome' = 'read'
        OR e.detail ->> 'purpose' = 'emergency'
        AND array_to_string(e.roles, ',') LIKE '%partner-%'
      )
      AND e.recorded_at BETWEEN n.added_at AND coalesce(n.left_at, 'infinity')
      AND (u.code = 'CN-02' OR EXISTS (SELECT FROM public.consent k WHERE k.person_ref = n.person_ref AND k.code = u.code AND k.given))
    GROUP BY p.case_ref, p.organisation, u.code;
END $$;
REVOKE ALL ON FUNCTION record_copies_to_delete FROM PUBLIC;
GRANT EXECUTE ON FUNCTION record_copies_to_delete TO intake_acts, intake_worker;
