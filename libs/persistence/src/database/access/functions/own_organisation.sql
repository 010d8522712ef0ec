-- Returns the caller's organisation.
CREATE FUNCTION own_organisation() RETURNS text
LANGUAGE sql STABLE AS $$
  SELECT current_setting('app.organisation', true)
$$;
