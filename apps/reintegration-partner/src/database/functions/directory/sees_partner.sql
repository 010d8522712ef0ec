-- Whether the policies let the caller see a partner. It is a function so that the planner does not inline a subquery into every statement.
CREATE FUNCTION sees_partner(of_partner uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM partner p WHERE p.partner_id = of_partner);
END $$;
