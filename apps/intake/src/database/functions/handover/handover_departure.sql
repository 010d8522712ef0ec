-- Returns the active departure to the lead partner.
CREATE FUNCTION handover_departure(of_return uuid) RETURNS TABLE ("departureId" uuid, "journeyId" uuid)
LANGUAGE plpgsql STABLE SECURITY DEFINER ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT d.departure_id, d.journey_id
    FROM public.active_departure(of_return) d
    WHERE d.departure_id IS NOT NULL AND public.is_handed_over(of_return);
END $$;
REVOKE ALL ON FUNCTION handover_departure FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_departure TO intake_acts;
