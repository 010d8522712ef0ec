-- Whether the policies let the caller see an audit entry.
CREATE FUNCTION sees_audit_entry(entry bigint) RETURNS boolean
LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.audit_entry e WHERE e.audit_entry_id = entry);
END $$;
