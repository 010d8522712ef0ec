-- Whether the caller has any of these roles.
CREATE FUNCTION has_role(VARIADIC wanted text[]) RETURNS boolean
LANGUAGE sql STABLE AS $$
  SELECT coalesce(string_to_array(current_setting('app.roles', true), ',') && wanted, false)
$$;
