-- Returns the first of retention_holds(), or null.
CREATE FUNCTION retention_hold(of_return uuid) RETURNS text
LANGUAGE sql AS $$
  SELECT (public.retention_holds(of_return))[1]
$$;
REVOKE ALL ON FUNCTION retention_hold FROM PUBLIC;
GRANT EXECUTE ON FUNCTION retention_hold TO intake_acts;
