-- Lists those of these cases whose lawyer or guardian hears what happens after the return: the person has one, and has not refused follow-up.
CREATE FUNCTION cases_open_to_representatives(refs uuid[]) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT p.case_ref FROM public.planned_return p
    WHERE p.case_ref = ANY (refs)
      AND EXISTS (
        SELECT FROM public.case_access i WHERE i.return_id = p.return_id AND i.ended_at IS NULL AND i.role IN ('representative', 'guardian')
      )
      AND NOT EXISTS (
        SELECT FROM public.person n, public.consent_status(n.person_ref, 'CN-05') s
        WHERE n.return_id = p.return_id AND n.role = 'principal' AND n.left_at IS NULL AND s.status IN ('refused', 'of-former-entry')
      );
END $$;
REVOKE ALL ON FUNCTION cases_open_to_representatives FROM PUBLIC;
GRANT EXECUTE ON FUNCTION cases_open_to_representatives TO intake_acts, intake_projections, intake_worker;
