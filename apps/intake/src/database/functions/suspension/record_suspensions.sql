-- Writes every suspension to the audit log, so that the verifier notices a deleted suspension row.
CREATE FUNCTION record_suspensions() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
  SELECT n.suspended_at, 'approval.suspend', 'system', p.organisation, '{}', p.case_ref::text,
    jsonb_build_object('approvalId', n.approval_id, 'causes', n.causes)
  FROM suspended n
    JOIN public.planned_return p USING (return_id);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION record_suspensions FROM PUBLIC;
