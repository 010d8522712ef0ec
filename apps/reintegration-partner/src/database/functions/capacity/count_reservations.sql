-- Updates held places from changed reservations. The application cannot write these numbers itself.
CREATE FUNCTION count_reservations() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
BEGIN
  PERFORM FROM partner_service
  WHERE partner_service_id IN (SELECT c.partner_service_id FROM changed c)
  ORDER BY partner_service_id
  FOR NO KEY UPDATE;
  PERFORM hold_places(c.partner_service_id, c.held_from, c.held_until, c.units)
  FROM (
    SELECT r.partner_service_id, r.held_from, r.held_until,
      sum(
        CASE
          WHEN r.released THEN -r.units
          ELSE r.units
        END
      )::integer AS units
    FROM changed r
    GROUP BY 1, 2, 3
    ORDER BY 1, 2, 3
  ) c;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION count_reservations FROM PUBLIC;
