-- Whether this case is closed and other open cases in the family cover the same people.
CREATE FUNCTION is_replaced_case(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.planned_return n USING (party_id)
    WHERE p.return_id = of_return
      AND p.state = 'closed'
      AND n.state <> 'closed'
      AND n.return_id IN (
        SELECT s.file_id FROM public.shared_persons(of_return) s WHERE s.as_principals AND public.is_one_person(s.here, s.there)
      )
      AND NOT EXISTS (
        SELECT c.person_ref FROM public.person c WHERE c.return_id = of_return AND c.left_at IS NULL
        EXCEPT
        SELECT s.here
        FROM public.shared_persons(of_return) s
          JOIN public.planned_return o ON o.return_id = s.file_id
        WHERE o.party_id = p.party_id AND o.state <> 'closed' AND public.is_one_person(s.here, s.there)
      )
      AND ((public.current_review(n.return_id)).safeguards -> 'na' ? 'SG-31') = (
        (public.current_review(of_return)).safeguards -> 'na' ? 'SG-31'
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_replaced_case FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_replaced_case TO intake_acts;
