-- Refuses to delete a leaf while its entry exists.
CREATE FUNCTION refuse_end_before_entry() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  IF EXISTS (
    SELECT FROM ended l
      JOIN public.audit_entry e USING (audit_entry_id)
  ) THEN
    RAISE EXCEPTION 'audit_leaf is append-only while its entry is there' USING ERRCODE = 'restrict_violation';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_end_before_entry FROM PUBLIC;
