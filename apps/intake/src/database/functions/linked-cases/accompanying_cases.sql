-- Lists active returns on which this return's principal is an accompanying person, with the values recorded there.
CREATE FUNCTION accompanying_cases(of_return uuid) RETURNS TABLE (file_id uuid, coded jsonb)
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT DISTINCT p.return_id, said.person
    FROM
      (
        SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
        UNION
        SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return
      ) f (id)
      JOIN public.planned_return p
        ON p.return_id = f.id AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
      JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
      JOIN public.person b ON b.return_id = f.id AND b.role = 'accompanying' AND b.left_at IS NULL
      JOIN public.person_token y ON y.return_id = f.id AND y.person_ref = b.person_ref AND y.identifying
      JOIN public.person_token x ON x.return_id = of_return AND x.token = y.token AND x.identifying
      JOIN public.person a ON a.person_ref = x.person_ref AND a.role = 'principal' AND a.left_at IS NULL
      JOIN jsonb_array_elements(v.persons) said (person) ON said.person ->> 'personRef' = b.person_ref::text;
END $$;
REVOKE ALL ON FUNCTION accompanying_cases FROM PUBLIC;
