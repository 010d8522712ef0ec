-- Records which partner changed in which directory version, so that replicas reload only that partner.
CREATE FUNCTION note_directory_change() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
DECLARE
  next bigint;
  changed uuid;
BEGIN
  SELECT version + 1 INTO next FROM public.directory_version FOR UPDATE;
  IF TG_OP = 'DELETE' THEN
    changed := OLD.partner_id;
  ELSE
    changed := NEW.partner_id;
  END IF;
  INSERT INTO public.directory_change AS c
  VALUES (changed, next)
  ON CONFLICT (partner_id) DO UPDATE SET version = excluded.version WHERE c.version < excluded.version;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION note_directory_change FROM PUBLIC;
