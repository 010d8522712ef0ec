-- Whether the statement runs as the service's own work, and not in a caller's name.
CREATE FUNCTION is_system() RETURNS boolean
LANGUAGE sql STABLE
RETURN coalesce(current_setting('app.organisation', true) = 'system' AND current_setting('app.roles', true) = 'system', false);
REVOKE ALL ON FUNCTION is_system FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_system TO intake_acts, intake_projections, intake_worker;
