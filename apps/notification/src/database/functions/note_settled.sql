CREATE FUNCTION note_settled() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  -- What was raised into a group is not in that index, and is taken on by the thousand.
  UPDATE public.alert_audience x
  SET is_settled = NEW.state <> 'open'
  WHERE x.alert_id = NEW.alert_id AND (x.is_settled OR NOT x.is_in_group);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION note_settled FROM PUBLIC;
