-- Plans the erasure of health reports, monitors' copies of them and the assessment's part on health after arrival.
-- A report filed after the period had ended gets a full period of its own.
CREATE FUNCTION plan_report_erasures(at timestamptz, arrived_before timestamptz, most integer) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  planned int;
BEGIN
  INSERT INTO public.erasure (erasure_id, return_id, part, cause, asked_by, asked_at)
  SELECT gen_random_uuid(), r.return_id, 'reports', 'retention', 'system', at
  FROM (
    SELECT DISTINCT k.return_id FROM public.evidence_file_key k WHERE k.is_report
    UNION
    SELECT c.return_id FROM public.document_call c WHERE c.is_report AND c.sealed IS NOT NULL
    UNION
    SELECT x.return_id FROM public.assessment_draft x WHERE x.part_id = 'health'
  ) r
  WHERE
    (
      SELECT min(a.at)
      FROM public.arrival_event a
      WHERE a.return_id = r.return_id AND a.kind = 'confirmed' AND a.at >= (public.active_departure(r.return_id)).departed_at
    ) <= arrived_before
    AND NOT EXISTS (
      SELECT FROM public.erasure e
      WHERE e.return_id = r.return_id
        AND (
          e.part = 'file'
          OR e.part = 'reports'
          AND (
            e.key_destroyed_at IS NULL
            OR EXISTS (
              SELECT FROM public.evidence_file_key k
                JOIN public.act f ON f.return_id = k.return_id AND f.payload ->> 'fileId' = k.file_id::text
              WHERE k.return_id = r.return_id AND k.is_report AND f.kind = 'file-document' AND f.recorded_at > arrived_before
            )
          )
        )
    )
    AND NOT EXISTS (
      SELECT FROM public.document_call c
      WHERE c.return_id = r.return_id
        AND c.is_report
        AND c.sealed IS NOT NULL
        AND c.supplied_at > $2
        AND c.supplied_at - ($1 - $2) > (
          SELECT min(e.at) FROM public.arrival_event e WHERE e.return_id = r.return_id AND e.kind = 'confirmed'
        )
    )
    AND public.retention_hold(r.return_id) IS NULL
    AND NOT EXISTS (
      SELECT FROM public.evidence_file_key k
        JOIN public.act f ON f.return_id = k.return_id AND f.payload ->> 'fileId' = k.file_id::text
      WHERE k.return_id = r.return_id
        AND k.is_report
        AND f.kind = 'file-document'
        AND f.recorded_at > $2
        AND f.recorded_at - ($1 - $2) > (
          SELECT min(e.at) FROM public.arrival_event e WHERE e.return_id = r.return_id AND e.kind = 'confirmed'
        )
    )
  LIMIT most
  ON CONFLICT DO NOTHING;
  GET DIAGNOSTICS planned = ROW_COUNT;
  RETURN planned;
END $$;
REVOKE ALL ON FUNCTION plan_report_erasures FROM PUBLIC;
GRANT EXECUTE ON FUNCTION plan_report_erasures TO intake_worker;
