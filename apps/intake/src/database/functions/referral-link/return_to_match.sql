-- Finds a submitted return of any authority by its reference or the digits of its case number. Only the system may ask.
CREATE FUNCTION return_to_match(reference uuid, digits bigint) RETURNS TABLE (return_id uuid, case_ref uuid, organisation text)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  reference := coalesce(
    reference,
    (SELECT p.case_ref FROM public.find_by_case_number(digits) f (id) JOIN public.planned_return p ON p.return_id = f.id LIMIT 1)
  );
  RETURN QUERY SELECT p.return_id, p.case_ref, p.organisation
    FROM public.planned_return p
    WHERE p.case_ref = reference AND p.submitted_at IS NOT NULL AND public.is_system();
END $$;
REVOKE ALL ON FUNCTION return_to_match FROM PUBLIC;
GRANT EXECUTE ON FUNCTION return_to_match TO intake_acts;
