-- Whether the first return is a child who names the second as parent, or names nobody while the second is an adult.
CREATE FUNCTION may_be_child_of(child uuid, parent uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.has_parent_elsewhere(child) THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    SELECT FROM public.planned_return c,
      public.planned_return p
    WHERE c.return_id = child
      AND p.return_id = parent
      AND c.state <> 'closed'
      AND coalesce(
        CASE
          WHEN NOT public.is_named_parent_gone(child) THEN public.named_parent(child) = p.case_ref
        END,
        public.is_reviewed_as_adult(parent)
      )
  );
END $$;
REVOKE ALL ON FUNCTION may_be_child_of FROM PUBLIC;
GRANT EXECUTE ON FUNCTION may_be_child_of TO intake_acts;
