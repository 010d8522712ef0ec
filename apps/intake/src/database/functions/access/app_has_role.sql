-- Whether the caller has a role.
CREATE FUNCTION app_has_role(wanted text) RETURNS boolean
LANGUAGE sql STABLE
RETURN wanted = ANY (string_to_array(coalesce(current_setting('app.roles', true), ''), ','));
REVOKE ALL ON FUNCTION app_has_role FROM PUBLIC;
GRANT EXECUTE ON FUNCTION app_has_role TO intake_acts;
