-- Removes a revision's salt when its contents are erased, so that nobody can guess them from the digest in the audit log.
-- Its list of changes goes too, because it names erased facts.
CREATE FUNCTION erase_revision_salt() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  NEW.salt := NULL;
  NEW.changed := NULL;
  RETURN NEW;
END $$;
