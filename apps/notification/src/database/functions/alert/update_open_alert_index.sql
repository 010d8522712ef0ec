-- Keeps the columns behind the index of open alerts in step with an alert's state and acknowledgements.
CREATE FUNCTION update_open_alert_index() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  -- Alerts raised into a group are not in that index, and are acknowledged in thousands.
  UPDATE public.alert_audience x
  SET is_settled = NEW.state = 'closed' OR NEW.state = 'acknowledged' AND coalesce(split_part(x.tag, '@', 2) = ANY (NEW.parties), true),
    settled_for = CASE WHEN NEW.state = 'acknowledged' THEN coalesce(NEW.parties, '{}') ELSE '{}' END
  WHERE x.alert_id = NEW.alert_id AND (x.is_settled OR x.settled_for <> '{}' OR NOT x.is_in_group);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION update_open_alert_index FROM PUBLIC;
