-- Whether the caller can see an offer for this request.
CREATE FUNCTION was_offered(request uuid, of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM offer o WHERE o.case_ref = of_case AND o.support_request_id = request);
END $$;
