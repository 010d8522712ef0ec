-- Returns the caller's account.
CREATE FUNCTION own_account() RETURNS text
LANGUAGE sql STABLE AS $$
  SELECT current_setting('app.user_id', true)
$$;
