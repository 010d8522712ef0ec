-- Whether a linked case of the same authority contradicts a fact. Across authorities, this would let one probe the other's case.
CREATE FUNCTION is_denied_elsewhere(of_return uuid, fact text, value text) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return own
      CROSS JOIN public.accompanying_cases(of_return) f
      JOIN public.planned_return p ON p.return_id = f.file_id
    WHERE own.return_id = of_return AND own.state IN ('withdrawn', 'closed') AND p.organisation = own.organisation
  )
  OR EXISTS (
    SELECT FROM public.principal_cases(of_return) f
      JOIN public.planned_return p ON p.return_id = f.file_id
      JOIN public.return_revision v USING (return_id, revision)
    WHERE v.facts ->> fact NOT IN (value, 'unknown')
      AND p.organisation = (SELECT o.organisation FROM public.planned_return o WHERE o.return_id = of_return)
  );
END $$;
REVOKE ALL ON FUNCTION is_denied_elsewhere FROM PUBLIC;
