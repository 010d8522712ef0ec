-- Applies the danger and whereabouts holds of related cases to this return's relatives.
-- With `of_only`, it locks no other return, because two signatures would otherwise deadlock.
CREATE FUNCTION hold_for_related(of_return uuid, of_only uuid DEFAULT NULL::uuid) RETURNS SETOF uuid
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  related CONSTANT uuid[] := ARRAY(SELECT public.related_cases(of_return));
  other uuid;
BEGIN
  FOR other IN SELECT p.return_id FROM public.planned_return p WHERE p.case_ref = ANY (related) LOOP
    RETURN QUERY SELECT public.hold_for_danger(other, max(e.version), NULL, of_only)
      FROM public.arrival_event e
      WHERE e.return_id = other AND public.reports_danger(e.kind, e.detail)
      HAVING count(*) > 0;
    RETURN QUERY SELECT public.hold_for_whereabouts(other, of_only);
  END LOOP;
END $$;
REVOKE ALL ON FUNCTION hold_for_related FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_related TO intake_projections;
