-- Whether someone on this return is or may be a child and has not left. A transfer moves the case, not the child.
CREATE FUNCTION has_child_here(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  closed_for CONSTANT text[] := ARRAY(
    SELECT c.reason FROM public.closing c WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id)
  );
BEGIN
  IF (public.active_departure(of_return)).departure_id IS NOT NULL OR public.is_replaced_case(of_return) THEN
    RETURN false;
  END IF;
  IF public.has_left_family(of_return) AND 'transferred' <> ALL (closed_for) THEN
    RETURN false;
  END IF;
  IF 'death' = ANY (closed_for)
    AND NOT EXISTS (SELECT FROM public.person n WHERE n.return_id = of_return AND n.role = 'accompanying' AND n.left_at IS NULL)
  THEN
    RETURN false;
  END IF;
  RETURN coalesce((public.current_review(of_return)).child, true) OR public.has_parent_elsewhere(of_return);
END $$;
REVOKE ALL ON FUNCTION has_child_here FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_child_here TO intake_acts;
