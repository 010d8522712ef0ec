-- Reduces the alerts of erased cases to facts, codes or nothing. Open alerts stay open, so that an erasure never silences a warning.
CREATE FUNCTION reduce_alerts(refs uuid[], left_of_case text) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NOT public.acts_for_the_system() THEN
    RAISE EXCEPTION 'only the service itself reduces alerts' USING ERRCODE = 'insufficient_privilege';
  END IF;
  DELETE FROM public.invited_now WHERE case_ref = ANY (refs);
  DELETE FROM public.booked_departure WHERE case_ref = ANY (refs);
  DELETE FROM public.case_bar WHERE case_ref = ANY (refs);
  IF left_of_case = 'codes' THEN
    UPDATE public.alert SET said_again = NULL WHERE case_ref = ANY (refs) AND said_again IS NOT NULL;
    UPDATE public.alert
    SET country = NULL,
      reasons = CASE
        WHEN code = 'AL-15'
        AND reasons IN ('{handover-over}', '{handover-over,partner-untold}') THEN reasons
        ELSE '{}'
      END
    WHERE case_ref = ANY (refs) AND (country IS NOT NULL OR reasons <> '{}');
    UPDATE public.alert
    SET storm_key = NULL,
      group_id = CASE
        WHEN state <> 'closed' THEN group_id
      END
    WHERE case_ref IN (SELECT unnest(refs));
  ELSIF left_of_case = 'nothing' THEN
    DELETE FROM public.alert_audience x USING public.alert a WHERE a.alert_id = x.alert_id AND a.case_ref = ANY (refs);
    DELETE FROM public.alert a WHERE a.case_ref = ANY (refs);
  END IF;
  IF left_of_case = 'codes' THEN
    PERFORM public.unlink_alerts(refs);
  END IF;
  PERFORM public.reduce_deliveries(refs);
END $$;
REVOKE ALL ON FUNCTION reduce_alerts FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reduce_alerts TO notification_app;
