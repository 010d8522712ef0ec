-- Shows monitors patterns that suggest box-ticking: repeated files or texts, nearly empty files, and issuers who file 50 records in an
-- hour. These are signs, not proof.
CREATE FUNCTION evidence_warning_signs(since timestamptz) RETURNS TABLE (sign text, subject text, cases integer, times integer,
  case_refs uuid[])
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan
SET work_mem = '64MB' AS $$
BEGIN
  IF NOT public.app_has_role('monitor') THEN
    RETURN;
  END IF;
  RETURN QUERY WITH
      recent AS MATERIALIZED (
        SELECT a.act_id, a.return_id, a.kind, a.recorded_at, a.text_mark, p.case_ref, coalesce(p.party_id, p.return_id) AS together
        FROM public.act a
          JOIN public.planned_return p ON p.return_id = a.return_id
        WHERE a.recorded_at >= since
      ),
      files AS (
        SELECT s.file_id, s.content_mark, s.bytes, r.together, r.case_ref
        FROM recent r
          JOIN public.evidence_file f ON f.return_id = r.return_id AND f.act_id = r.act_id
          JOIN public.stored_file s ON s.file_id = f.file_id
        WHERE r.kind = 'file-document'
      ),
      -- An issuer's records of one instant share a row, so that they are sorted and counted once.
      batches AS (
        SELECT coalesce(e.issuer_mark, e.issuer_user) COLLATE "C" AS issuer, e.issuer_role, r.recorded_at, count(*) AS records,
          array_agg(r.together) AS togethers, array_agg(r.case_ref) AS case_refs
        FROM recent r
          JOIN public.evidence e ON e.return_id = r.return_id AND e.act_id = r.act_id
        WHERE coalesce(e.issuer_mark, e.issuer_user) IS NOT NULL
        GROUP BY 1, 2, 3
      ),
      hurried AS MATERIALIZED (
        SELECT h.issuer_role || ':' || left(md5(h.issuer), 12) COLLATE "default" AS subject, h.togethers, h.case_refs
        FROM (
          SELECT b.*,
            sum(b.records) OVER (
              PARTITION BY b.issuer
              ORDER BY b.recorded_at
              RANGE BETWEEN interval '1 hour' PRECEDING AND CURRENT ROW
            ) AS in_hour
          FROM batches b
        ) h
        WHERE h.in_hour >= 50
      ),
      signs AS (
        SELECT 'same-file' AS sign, left(f.content_mark, 12) AS subject, f.together, f.case_ref
        FROM files f
        WHERE f.content_mark IS NOT NULL
        UNION ALL
        SELECT 'nearly-empty-file', f.file_id::text, f.together, f.case_ref
        FROM files f
        WHERE f.bytes < 2000
        UNION ALL
        SELECT 'same-text', r.kind || ':' || left(md5(r.text_mark), 12), r.together, r.case_ref
        FROM recent r
        WHERE length(r.text_mark) >= 20
        UNION ALL
        SELECT 'hurried-issuer', h.subject, unnest(h.togethers), unnest(h.case_refs)
        FROM hurried h
      )
    SELECT s.sign, s.subject, count(DISTINCT s.together)::int, count(*)::int, (array_agg(DISTINCT s.case_ref))[1:20]
    FROM signs s
    GROUP BY s.sign, s.subject
    HAVING s.sign IN ('nearly-empty-file', 'hurried-issuer')
      OR count(DISTINCT s.together) >= CASE s.sign
        WHEN 'same-file' THEN 3
        ELSE 5
      END
    ORDER BY count(DISTINCT s.together) DESC, s.sign, s.subject
    LIMIT 200;
END $$;
REVOKE ALL ON FUNCTION evidence_warning_signs FROM PUBLIC;
GRANT EXECUTE ON FUNCTION evidence_warning_signs TO intake_acts;
