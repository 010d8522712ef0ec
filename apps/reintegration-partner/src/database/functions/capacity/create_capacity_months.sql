-- Creates a service's missing monthly capacity rows for a date range.
CREATE FUNCTION create_capacity_months(of_service uuid, first date, last date) RETURNS void
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO capacity_month (partner_service_id, month, free)
  SELECT of_service, m::date, array_fill(s.places, ARRAY[31])
  FROM partner_service s,
    generate_series(date_trunc('month', first::timestamp), last::timestamp, interval '1 month') AS m
  WHERE s.partner_service_id = of_service
  ON CONFLICT DO NOTHING;
END $$;
