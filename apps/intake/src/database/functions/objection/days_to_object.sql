-- Returns the objection period in working days: five, or ten for a child, a high or critical risk, a waiver or a missing review.
CREATE FUNCTION days_to_object(of_return uuid, of_revision integer) RETURNS integer
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  r public.risk_review := public.current_review(of_return);
BEGIN
  RETURN CASE
    WHEN NOT r.child
    AND r.overall_level NOT IN ('high', 'critical')
    AND NOT public.has_waiver(of_return, of_revision) THEN 5
    ELSE 10
  END;
END $$;
REVOKE ALL ON FUNCTION days_to_object FROM PUBLIC;
