-- Removes a revision's salt when its contents are erased, so that nobody can guess them from the digest in the audit log.
CREATE FUNCTION erase_revision_salt() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  NEW.salt := NULL;
  RETURN NEW;
END $$;
