-- Whether the transaction belongs to a consumer or worker. No token carries this organisation and role. The result is never null.
CREATE FUNCTION acts_for_the_system() RETURNS boolean
LANGUAGE sql STABLE AS $$
  SELECT coalesce(current_setting('app.organisation', true) = 'system' AND current_setting('app.roles', true) = 'system', false)
$$;
