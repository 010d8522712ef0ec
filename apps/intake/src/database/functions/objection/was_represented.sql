-- Whether the person had a representative at the time of signing or later, on this case or a linked case of the same authority.
CREATE FUNCTION was_represented(of_return uuid, signed timestamptz) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT EXISTS (
      SELECT FROM public.case_access c
      WHERE
        c.return_id = ANY (
          of_return || ARRAY(
            SELECT s.file_id
            FROM public.linked_cases_of_authority(of_return) s
              JOIN public.person n ON n.person_ref = s.there
              JOIN public.planned_return p USING (return_id)
            WHERE n.role = 'principal' AND n.erased_at IS NULL AND (s.as_principals OR p.state IN ('withdrawn', 'closed'))
          )
        )
        AND c.role = 'representative'
        AND (c.ended_at IS NULL OR c.ended_at >= signed)
    )
  );
END $$;
REVOKE ALL ON FUNCTION was_represented FROM PUBLIC;
GRANT EXECUTE ON FUNCTION was_represented TO intake_acts;
