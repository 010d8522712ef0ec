-- Returns the destination at a revision, or the first one stated afterwards.
CREATE FUNCTION destination_at(of_return uuid, of_revision integer, OUT country text, OUT region text) RETURNS record
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT v.destination_country
  INTO country
  FROM public.return_revision v
  WHERE v.return_id = of_return AND v.revision >= of_revision AND v.destination_country IS NOT NULL
  ORDER BY v.revision
  LIMIT 1;
  SELECT v.destination_region
  INTO region
  FROM public.return_revision v
  WHERE v.return_id = of_return AND v.revision >= of_revision AND v.destination_country = country AND v.destination_region IS NOT NULL
  ORDER BY v.revision
  LIMIT 1;
END $$;
REVOKE ALL ON FUNCTION destination_at FROM PUBLIC;
