-- Lists a month's evidence ids page by page, so that monitors and auditors can verify a sample.
CREATE FUNCTION evidence_ids_of_month(of_month timestamptz, after_id uuid, most integer) RETURNS SETOF uuid
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.app_has_role('monitor') AND NOT public.app_has_role('auditor') THEN
    RETURN;
  END IF;
  RETURN QUERY SELECT e.evidence_id
    FROM public.act a
      JOIN public.evidence e ON e.return_id = a.return_id AND e.act_id = a.act_id
    WHERE a.recorded_at >= of_month AND a.recorded_at < of_month + interval '1 month' AND (after_id IS NULL OR e.evidence_id > after_id)
    ORDER BY e.evidence_id
    LIMIT most;
END $$;
REVOKE ALL ON FUNCTION evidence_ids_of_month FROM PUBLIC;
GRANT EXECUTE ON FUNCTION evidence_ids_of_month TO intake_acts;
