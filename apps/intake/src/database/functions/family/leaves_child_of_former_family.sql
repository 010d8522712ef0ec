-- Applies the rule of leaves_child_unassessed() to a family from which this return was removed.
CREATE FUNCTION leaves_child_of_former_family(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  former CONSTANT uuid[] := (SELECT array_remove(p.former_parties, p.party_id) FROM public.planned_return p WHERE p.return_id = of_return);
BEGIN
  IF public.leaves_child_of_linked_case(of_return) THEN
    RETURN true;
  END IF;
  IF former IS NULL THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT FROM public.planned_return o
    WHERE o.party_id = ANY (former)
      AND public.has_child_here(o.return_id)
      AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27'
  );
END $$;
REVOKE ALL ON FUNCTION leaves_child_of_former_family FROM PUBLIC;
GRANT EXECUTE ON FUNCTION leaves_child_of_former_family TO intake_acts, intake_projections, intake_worker;
