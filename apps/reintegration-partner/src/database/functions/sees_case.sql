CREATE FUNCTION sees_case(of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM support_case c WHERE c.case_ref = of_case);
END $$;
