-- Whether a child's named parent changed after the given time.
CREATE FUNCTION is_parent_named_since(of_return uuid, since timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.has_parent_elsewhere(of_return)
  AND public.named_parent(of_return) IS DISTINCT FROM (
    SELECT s.parent_case_ref
    FROM public.family_separation s
    WHERE s.return_id = of_return
      AND s.parent_case_ref IS NOT NULL
      AND s.decided_at <= since
      AND NOT EXISTS (SELECT FROM public.act a WHERE a.return_id = of_return AND a.retracts = s.act_id AND a.recorded_at <= since)
    ORDER BY s.decided_at DESC, s.family_separation_id DESC
    LIMIT 1
  );
END $$;
REVOKE ALL ON FUNCTION is_parent_named_since FROM PUBLIC;
