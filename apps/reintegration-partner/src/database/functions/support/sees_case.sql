-- Whether the policies let the caller see a case. It is a function so that the planner does not inline a subquery into every statement.
CREATE FUNCTION sees_case(of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM support_case c WHERE c.case_ref = of_case);
END $$;
