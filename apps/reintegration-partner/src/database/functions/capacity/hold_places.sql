-- Holds places of a service for a date range, or releases them if `units` is negative.
CREATE FUNCTION hold_places(of_service uuid, first date, last date, units integer) RETURNS void
LANGUAGE plpgsql AS $$
BEGIN
  PERFORM create_capacity_months(of_service, first, last);
  UPDATE capacity_month c
  SET held = add_to_days(c.held, c.month, first, last, units),
    free = add_to_days(c.free, c.month, first, last, -units),
    changed_in = pg_current_xact_id()
  WHERE c.partner_service_id = of_service AND c.month BETWEEN date_trunc('month', first::timestamp) AND last;
END $$;
REVOKE ALL ON FUNCTION hold_places FROM PUBLIC;
