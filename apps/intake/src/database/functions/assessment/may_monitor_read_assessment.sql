-- Whether the caller is a monitor who may read this part of an assessment.
-- That needs the principal's consent (CN-11), and for a child's part also the consent given for that child. Disclosures stay closed.
CREATE FUNCTION may_monitor_read_assessment(of_return uuid, of_part text, of_child uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF of_part = 'disclosures' OR NOT public.is_monitored(of_return) THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT FROM public.person n
    WHERE n.return_id = of_return AND n.role = 'principal' AND n.left_at IS NULL AND public.is_consent_valid(of_return, n.person_ref, 'CN-11')
  ) AND (of_child IS NULL OR public.is_consent_valid(of_return, of_child, 'CN-11'));
END $$;
REVOKE ALL ON FUNCTION may_monitor_read_assessment FROM PUBLIC;
GRANT EXECUTE ON FUNCTION may_monitor_read_assessment TO intake_acts;
