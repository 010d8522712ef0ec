-- Whether a case action was retracted.
CREATE FUNCTION is_retracted(of_return uuid, of_act uuid) RETURNS boolean
LANGUAGE sql STABLE SET search_path = public, pg_temp
RETURN EXISTS (SELECT FROM act a WHERE a.retracts = of_act AND a.return_id = of_return);
REVOKE ALL ON FUNCTION is_retracted FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_retracted TO intake_projections, intake_acts, intake_worker;
