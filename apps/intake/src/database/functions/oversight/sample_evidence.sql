-- Draws a month's evidence sample for monitors: the records with the smallest hash of seed and id.
-- Anyone with the seed and the list can repeat it.
CREATE FUNCTION sample_evidence(of_month timestamptz, seed text, most integer)
RETURNS TABLE (case_ref uuid, evidence_id uuid, kind text, basis text, issuer_role text, files integer)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.app_has_role('monitor') THEN
    RETURN;
  END IF;
  RETURN QUERY WITH
      drawn AS (
        SELECT e.return_id, e.evidence_id, e.kind, e.basis, e.issuer_role, sha256(convert_to(seed || e.evidence_id::text, 'UTF8')) AS place
        FROM public.act a
          JOIN public.evidence e ON e.return_id = a.return_id AND e.act_id = a.act_id
        WHERE a.recorded_at >= of_month AND a.recorded_at < of_month + interval '1 month'
        ORDER BY place
        LIMIT most
      )
    SELECT p.case_ref, d.evidence_id, d.kind, d.basis, d.issuer_role,
      (SELECT count(*)::int FROM public.evidence_document f WHERE f.return_id = d.return_id AND f.evidence_id = d.evidence_id)
    FROM drawn d
      JOIN public.planned_return p ON p.return_id = d.return_id
    ORDER BY d.place;
END $$;
REVOKE ALL ON FUNCTION sample_evidence FROM PUBLIC;
GRANT EXECUTE ON FUNCTION sample_evidence TO intake_acts;
