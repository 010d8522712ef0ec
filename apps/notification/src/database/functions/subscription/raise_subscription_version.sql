-- Raises the version that tells replicas to reload their cached subscriptions.
CREATE FUNCTION raise_subscription_version() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  UPDATE public.subscription_version SET version = version + 1;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION raise_subscription_version FROM PUBLIC;
