-- Queues every new entry for the Merkle log, so that none can bypass it. An entry that commits late is simply numbered later.
CREATE FUNCTION queue_for_audit_log() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  INSERT INTO public.audit_pending SELECT audit_entry_id FROM recorded;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION queue_for_audit_log FROM PUBLIC;
