-- Lists an alert on its own once it leaves its group.
CREATE FUNCTION list_outside_group() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  UPDATE public.alert_audience x SET is_in_group = false WHERE x.alert_id = NEW.alert_id;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION list_outside_group FROM PUBLIC;
