-- Records when a partner was suspended or declared a conflict, so that intake can tell a second exclusion from the first.
CREATE FUNCTION stamp_partner_exclusion() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  NEW.last_out_at := CASE
    WHEN (NEW.status = 'suspended' OR NEW.conflicts <> '{}')
    AND NOT (OLD.status = 'suspended' OR OLD.conflicts <> '{}') THEN NEW.updated_at
    ELSE OLD.last_out_at
  END;
  RETURN NEW;
END $$;
