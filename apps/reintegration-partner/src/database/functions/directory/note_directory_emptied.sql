-- Tells replicas to reload the whole directory after it was truncated.
CREATE FUNCTION note_directory_emptied() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  UPDATE public.directory_version
  SET version = version + 1,
    whole_since = version + 1;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION note_directory_emptied FROM PUBLIC;
