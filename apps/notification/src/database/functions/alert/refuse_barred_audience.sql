-- Refuses an alert addressed to a partner that is barred from its case, except a bare notice to delete its copy.
CREATE FUNCTION refuse_barred_audience() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NEW.code = 'AL-15' AND NEW.reasons = '{handover-over}' AND NEW.country IS NULL AND jsonb_array_length(NEW.audience) = 1 THEN
    RETURN NEW;
  END IF;
  IF EXISTS (
    SELECT FROM public.case_bar b,
      jsonb_to_recordset(NEW.audience) AS e (role text, organisation text)
    WHERE b.case_ref = NEW.case_ref
      AND e.organisation = ANY (b.organisations)
      AND e.role IN ('partner-coordinator', 'partner-caseworker', 'leg-contact')
  ) THEN
    RAISE EXCEPTION 'The alert is addressed to a partner that is kept from its case'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'alert_not_for_barred';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_barred_audience FROM PUBLIC;
