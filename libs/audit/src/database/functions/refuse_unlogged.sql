-- Lets an entry leave the queue only by entering the log.
CREATE FUNCTION refuse_unlogged() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  -- A scalar sub-select is looked up by index; an anti join may read the whole log.
  IF EXISTS (SELECT FROM dropped d WHERE (SELECT l.leaf_index FROM public.audit_leaf l WHERE l.audit_entry_id = d.audit_entry_id) IS NULL)
  THEN
    RAISE EXCEPTION 'an entry leaves the queue by entering the log' USING ERRCODE = 'restrict_violation';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_unlogged FROM PUBLIC;
