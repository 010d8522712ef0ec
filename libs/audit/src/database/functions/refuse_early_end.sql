-- Refuses to delete an audit entry that is less than ten years old.
CREATE FUNCTION refuse_early_end() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  IF EXISTS (SELECT FROM ended WHERE recorded_at > clock_timestamp() - interval '10 years') THEN
    RAISE EXCEPTION 'audit_entry is append-only for ten years' USING ERRCODE = 'restrict_violation';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_early_end FROM PUBLIC;
