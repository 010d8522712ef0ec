-- Whether two matching entries are certainly one person. A strong match is enough to hold a case but not to release it: a child may be on a
-- parent's passport. Names and birthday must be equal, and one entry's years and numbers must be among the other's.
CREATE FUNCTION is_one_person(one uuid, other uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  ones CONSTANT bigint[] := ARRAY(
    SELECT t.token
    FROM public.person n
      JOIN public.person_token t USING (return_id, person_ref)
    WHERE n.person_ref = one
    ORDER BY 1
  );
  others CONSTANT bigint[] := ARRAY(
    SELECT t.token
    FROM public.person n
      JOIN public.person_token t USING (return_id, person_ref)
    WHERE n.person_ref = other
    ORDER BY 1
  );
BEGIN
  RETURN (ones <@ others OR others <@ ones)
  AND ARRAY(
    SELECT t.token
    FROM public.person n
      JOIN public.person_token t USING (return_id, person_ref)
    WHERE n.person_ref = one AND NOT t.identifying
    ORDER BY 1
  ) = ARRAY(
    SELECT t.token
    FROM public.person n
      JOIN public.person_token t USING (return_id, person_ref)
    WHERE n.person_ref = other AND NOT t.identifying
    ORDER BY 1
  )
  OR EXISTS (SELECT FROM public.person n WHERE n.person_ref IN (one, other) AND n.erased_at IS NOT NULL);
END $$;
REVOKE ALL ON FUNCTION is_one_person FROM PUBLIC;
