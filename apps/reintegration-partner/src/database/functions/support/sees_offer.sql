-- Whether the policies let the caller see an offer.
CREATE FUNCTION sees_offer(of_offer uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM offer o WHERE o.offer_id = of_offer);
END $$;
