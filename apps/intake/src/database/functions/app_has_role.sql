CREATE FUNCTION app_has_role(wanted text) RETURNS boolean
LANGUAGE sql STABLE
RETURN (wanted = ANY (string_to_array(COALESCE(current_setting('app.roles'::text, true), ''::text), ','::text)));
REVOKE ALL ON FUNCTION app_has_role FROM PUBLIC;
GRANT EXECUTE ON FUNCTION app_has_role TO intake_acts;
