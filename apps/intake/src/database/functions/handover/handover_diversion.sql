-- Returns the latest diversion of a departure to the lead partner.
CREATE FUNCTION handover_diversion(of_return uuid, of_departure uuid)
RETURNS TABLE ("actId" uuid, sealed bytea, "scheduledArrivalAt" timestamptz)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT t.act_id, t.sealed, e.scheduled_arrival_at
    FROM public.departure_event e
      JOIN public.act t USING (return_id, act_id)
    WHERE e.return_id = of_return
      AND e.departure_id = of_departure
      AND e.kind = 'diverted'
      AND public.is_handed_over(of_return)
      AND NOT public.is_retracted(of_return, e.act_id)
    ORDER BY e.at DESC, t.recorded_at DESC
    LIMIT 1;
END $$;
REVOKE ALL ON FUNCTION handover_diversion FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handover_diversion TO intake_acts;
