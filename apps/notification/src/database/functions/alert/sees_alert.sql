-- Whether the caller is in the audience of an alert or its group.
-- It is a function so that the planner does not inline a subquery into every statement.
CREATE FUNCTION sees_alert(of_alert uuid, of_group uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM alert_audience x WHERE x.alert_id IN (of_alert, of_group));
END $$;
