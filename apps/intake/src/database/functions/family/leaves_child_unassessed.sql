-- Whether an adult would leave a child of the family behind without an assessment of family life (SG-27; ECHR article 8, CRC article 9).
CREATE FUNCTION leaves_child_unassessed(of_return uuid, leaving uuid, j journey, departed_at timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.leaves_child_of_former_family(of_return)
  OR EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id NOT IN (of_return, leaving)
    WHERE p.return_id = of_return
      AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27'
      AND (public.is_reviewed_as_adult(of_return) OR public.has_adult_along(of_return))
      AND public.has_child_here(other.return_id)
      AND (NOT public.is_cleared_for_journey(other, j, departed_at) OR public.waits_for_family(other.return_id, of_return, j, departed_at))
  );
END $$;
REVOKE ALL ON FUNCTION leaves_child_unassessed FROM PUBLIC;
