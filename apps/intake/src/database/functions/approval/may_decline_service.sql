-- Whether the principal may decline a service: they travel alone, or the service is for them alone.
-- A parent cannot decline housing or care for a child.
CREATE FUNCTION may_decline_service(of_return uuid, of_service text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN of_service = ANY ('{SV-06,SV-07,SV-10,SV-16,SV-19,SV-21,SV-22}')
  OR (public.review_of_age(of_return)).child IS FALSE
  AND EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
    WHERE p.return_id = of_return AND jsonb_array_length(v.persons) <= 1
  );
END $$;
REVOKE ALL ON FUNCTION may_decline_service FROM PUBLIC;
GRANT EXECUTE ON FUNCTION may_decline_service TO intake_acts, intake_projections, intake_worker;
