-- Whether the policies let the caller see a webhook.
CREATE FUNCTION owns_webhook(of_webhook uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM webhook w WHERE w.webhook_id = of_webhook);
END $$;
