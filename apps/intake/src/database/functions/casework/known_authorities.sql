-- Lists the authorities whose officers have ever signed in.
CREATE FUNCTION known_authorities() RETURNS SETOF text
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
  SELECT DISTINCT organisation FROM public.account WHERE grade IS NOT NULL ORDER BY organisation LIMIT 1000
$$;
REVOKE ALL ON FUNCTION known_authorities FROM PUBLIC;
GRANT EXECUTE ON FUNCTION known_authorities TO intake_acts, intake_worker;
COMMENT ON FUNCTION known_authorities IS 'Their names alone: who works there is for their own colleagues';
