CREATE FUNCTION end_salt() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  NEW.salt := NULL;
  RETURN NEW;
END $$;
