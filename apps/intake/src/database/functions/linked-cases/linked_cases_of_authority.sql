-- Lists the same authority's other cases of these people on which nobody has departed.
CREATE FUNCTION linked_cases_of_authority(of_return uuid) RETURNS TABLE (file_id uuid, there uuid, as_principals boolean)
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT s.file_id, s.there, s.as_principals
    FROM public.shared_persons(of_return) s
    WHERE (SELECT count(DISTINCT p.organisation) FROM public.planned_return p WHERE p.return_id IN (of_return, s.file_id)) = 1
      AND (public.active_departure(s.file_id)).departure_id IS NULL
      AND public.is_one_person(s.here, s.there);
END $$;
REVOKE ALL ON FUNCTION linked_cases_of_authority FROM PUBLIC;
