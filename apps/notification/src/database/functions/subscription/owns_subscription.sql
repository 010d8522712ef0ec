-- Whether the policies let the caller see a subscription.
CREATE FUNCTION owns_subscription(of_subscription uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM subscription s WHERE s.subscription_id = of_subscription);
END $$;
