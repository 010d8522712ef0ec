-- Deletes expired entries and their leaves, in whole tiles of 256. Tiles stay, so proofs still work.
CREATE FUNCTION end_audit_entries(below bigint) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  IF below % 256 <> 0 OR below > (SELECT max(leaf_index) FROM public.audit_leaf) THEN
    RAISE EXCEPTION 'entries end by full tiles, and never the last' USING ERRCODE = 'restrict_violation';
  END IF;
  DELETE FROM public.audit_entry WHERE audit_entry_id IN (SELECT l.audit_entry_id FROM public.audit_leaf l WHERE l.leaf_index < below);
  DELETE FROM public.audit_leaf WHERE leaf_index < below;
END $$;
REVOKE ALL ON FUNCTION end_audit_entries FROM PUBLIC;
