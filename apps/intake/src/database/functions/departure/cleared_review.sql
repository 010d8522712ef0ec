-- Returns the review on which the active departure was cleared. A removal outside clearance has none.
CREATE FUNCTION cleared_review(of_return uuid) RETURNS risk_review
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  d CONSTANT public.departure := public.active_departure(of_return);
BEGIN
  RETURN (
    SELECT r
    FROM public.approval a
      JOIN public.risk_review r USING (review_id)
    WHERE a.approval_id = d.approval_id
  );
END $$;
REVOKE ALL ON FUNCTION cleared_review FROM PUBLIC;
GRANT EXECUTE ON FUNCTION cleared_review TO intake_acts, intake_projections, intake_worker;
