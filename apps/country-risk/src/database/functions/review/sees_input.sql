-- Whether the caller may read a review's input. It is a function so that the planner does not inline a subquery into every statement.
CREATE FUNCTION sees_input(of_case uuid, of_revision integer) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM review_input i WHERE i.case_ref = of_case AND i.revision = of_revision);
END $$;
