-- Gives a place a new site id when it moves, so that housing confirmations do not move with it unnoticed.
-- Naming its first districts, or fewer, is not a move.
CREATE FUNCTION renew_site() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  NEW.site_id := CASE
    WHEN NEW.site_id <> OLD.site_id
    OR NEW.country <> OLD.country
    OR (OLD.premises <> '{}' AND (NEW.premises = '{}' OR NOT NEW.premises <@ OLD.premises)) THEN gen_random_uuid()
    ELSE OLD.site_id
  END;
  RETURN NEW;
END $$;
