-- Lists who read a case's personal data, for its data protection officer or the person's representative.
CREATE FUNCTION accesses_to_person(of_case uuid, before_entry bigint, most integer)
RETURNS TABLE (entry text, at timestamptz, action text, organisation text, roles text[], purpose text)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
#variable_conflict use_column
BEGIN
  IF NOT EXISTS (
    SELECT FROM public.planned_return p
    WHERE p.case_ref = of_case
      AND (
        (public.app_has_role('dpo') AND p.organisation = current_setting('app.organisation', true))
        OR (
          public.app_has_role('representative')
          AND EXISTS (
            SELECT FROM public.case_access a
            WHERE a.return_id = p.return_id
              AND a.role = 'representative'
              AND a.user_id = current_setting('app.user_id', true)
              AND a.ended_at IS NULL
          )
        )
      )
  ) THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT e.audit_entry_id::text, e.recorded_at, e.action, e.organisation, e.roles, e.detail ->> 'purpose'
    FROM public.audit_entry e
    WHERE e.subject = of_case::text
      AND e.action IN (
        'return.read-identity', 'identity.emergency', 'handover.read', 'return.read-file', 'document.read-copy', 'person.export',
        'return.read-assessment'
      )
      AND (
        before_entry IS NULL
        OR (e.recorded_at, e.audit_entry_id) < (
          SELECT b.recorded_at, b.audit_entry_id FROM public.audit_entry b WHERE b.audit_entry_id = before_entry
        )
      )
    ORDER BY e.recorded_at DESC, e.audit_entry_id DESC
    LIMIT most;
END $$;
REVOKE ALL ON FUNCTION accesses_to_person FROM PUBLIC;
GRANT EXECUTE ON FUNCTION accesses_to_person TO intake_acts;
