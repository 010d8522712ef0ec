-- Applies the rule of leaves_child_unassessed() to the family of a linked case.
CREATE FUNCTION leaves_child_of_linked_case(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  files CONSTANT uuid[] := ARRAY(SELECT s.file_id FROM public.linked_cases_of_authority(of_return) s);
  families uuid[];
BEGIN
  IF files = '{}' OR NOT (public.is_reviewed_as_adult(of_return) OR public.has_adult_along(of_return)) THEN
    RETURN false;
  END IF;
  families := ARRAY(
    SELECT unnest(p.former_parties || p.party_id) FROM public.planned_return p WHERE p.return_id = ANY (files)
    EXCEPT
    SELECT p.party_id FROM public.planned_return p WHERE p.return_id = of_return
  );
  RETURN EXISTS (
    SELECT FROM public.planned_return o
      JOIN public.party f USING (party_id)
    WHERE o.party_id = ANY (families)
      AND f.kind = 'family'
      AND public.has_child_here(o.return_id)
      AND public.stays_behind(o.return_id, of_return)
      AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27'
  );
END $$;
REVOKE ALL ON FUNCTION leaves_child_of_linked_case FROM PUBLIC;
