-- Raises the version that tells replicas to refresh their cached directory.
CREATE FUNCTION raise_directory_version() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  UPDATE public.directory_version SET version = version + 1;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION raise_directory_version FROM PUBLIC;
