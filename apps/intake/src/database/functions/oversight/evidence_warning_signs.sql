-- Shows monitors patterns that suggest box-ticking: repeated files or texts, nearly empty files, and issuers who file 50 records in an
-- hour. These are signs, not proof.
CREATE FUNCTION evidence_warning_signs(since timestamptz) RETURNS TABLE (sign text, subject text, cases integer, times integer,
  case_refs uuid[])
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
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
      signs AS (
        SELECT 'same-file' AS sign, left(s.content_mark, 12) AS subject, r.together, r.case_ref, r.recorded_at
        FROM recent r
          JOIN public.evidence_file f ON f.return_id = r.return_id AND f.act_id = r.act_id
          JOIN public.stored_file s ON s.file_id = f.file_id
        WHERE r.kind = 'file-document' AND s.content_mark IS NOT NULL
        UNION ALL
        SELECT 'nearly-empty-file', left(s.file_id::text, 36), r.together, r.case_ref, r.recorded_at
        FROM recent r
          JOIN public.evidence_file f ON f.return_id = r.return_id AND f.act_id = r.act_id
          JOIN public.stored_file s ON s.file_id = f.file_id
        WHERE r.kind = 'file-document' AND s.bytes < 2000
        UNION ALL
        SELECT 'same-text', r.kind || ':' || left(md5(r.text_mark), 12), r.together, r.case_ref, r.recorded_at
        FROM recent r
        WHERE length(r.text_mark) >= 20
        UNION ALL
        SELECT 'hurried-issuer', h.subject, h.together, h.case_ref, h.recorded_at
        FROM (
          SELECT e.issuer_role || ':' || left(md5(coalesce(e.issuer_mark, e.issuer_user)), 12) AS subject,
            r.together, r.case_ref, r.recorded_at,
            count(*) OVER (
              PARTITION BY coalesce(e.issuer_mark, e.issuer_user)
              ORDER BY r.recorded_at
              RANGE BETWEEN interval '1 hour' PRECEDING AND CURRENT ROW
            ) AS in_hour
          FROM recent r
            JOIN public.evidence e ON e.return_id = r.return_id AND e.act_id = r.act_id
          WHERE coalesce(e.issuer_mark, e.issuer_user) IS NOT NULL
        ) h
        WHERE h.in_hour >= 50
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
