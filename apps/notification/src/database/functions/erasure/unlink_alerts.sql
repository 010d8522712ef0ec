-- Removes partners, due times and identifying keys from the alerts of erased cases. Alerts that can recur after an erasure keep their keys.
CREATE FUNCTION unlink_alerts(refs uuid[]) RETURNS void
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  DELETE FROM public.attention_cleared c
  USING public.alert a
  WHERE a.case_ref = ANY (refs) AND c.dedupe_key = a.dedupe_key AND NOT a.code IN ('AL-15', 'AL-19', 'AL-33');
  UPDATE public.alert a
  SET acknowledged_by = 'erased',
    acknowledged_organisation = NULL
  WHERE a.case_ref = ANY (refs)
    AND NOT (
      a.code = 'AL-15'
      AND 'handover-over' = ANY (a.reasons)
      AND a.state <> 'closed'
      OR a.code IN ('AL-15', 'AL-19')
      AND a.state = 'open'
    )
    AND a.acknowledged_organisation IN (
      SELECT split_part(x.tag, '@', 2)
      FROM public.alert_audience x
      WHERE x.alert_id = a.alert_id AND split_part(x.tag, '@', 1) IN ('partner-coordinator', 'partner-caseworker', 'leg-contact')
    );
  UPDATE public.alert a
  SET parties = ARRAY(
    SELECT unnest(a.parties)
    EXCEPT
    SELECT split_part(x.tag, '@', 2)
    FROM public.alert_audience x
    WHERE x.alert_id = a.alert_id AND split_part(x.tag, '@', 1) IN ('partner-coordinator', 'partner-caseworker', 'leg-contact')
  )
  WHERE a.case_ref = ANY (refs) AND a.parties IS NOT NULL AND NOT (a.code = 'AL-15' AND 'handover-over' = ANY (a.reasons) AND a.state <> 'closed');
  DELETE FROM public.alert_audience x
  USING public.alert a
  WHERE a.case_ref = ANY (refs)
    AND NOT (
      a.code = 'AL-15'
      AND 'handover-over' = ANY (a.reasons)
      AND a.state <> 'closed'
      OR a.code IN ('AL-15', 'AL-19')
      AND a.state = 'open'
    )
    AND x.alert_id = a.alert_id
    AND split_part(x.tag, '@', 1) IN ('partner-coordinator', 'partner-caseworker', 'leg-contact');
  UPDATE public.alert a
  SET due_at = NULL,
    audience = (
      SELECT coalesce(jsonb_agg(e), '[]')
      FROM jsonb_array_elements(a.audience) e
      WHERE e ->> 'role' NOT IN ('partner-coordinator', 'partner-caseworker', 'leg-contact')
    )
  WHERE a.case_ref = ANY (refs)
    AND NOT (
      a.code = 'AL-15'
      AND 'handover-over' = ANY (a.reasons)
      AND a.state <> 'closed'
      OR a.code IN ('AL-15', 'AL-19')
      AND a.state = 'open'
    );
  UPDATE public.alert a
  SET state = 'closed',
    closed_at = now(),
    version = a.version + 1,
    group_id = NULL
  WHERE a.case_ref = ANY (refs) AND a.state <> 'closed' AND a.audience = '[]';
  UPDATE public.alert a
  SET dedupe_key = a.code || ':' || a.alert_id
  WHERE a.case_ref = ANY (refs) AND (a.state = 'closed' OR NOT a.code IN ('AL-15', 'AL-19', 'AL-33'));
END $$;
REVOKE ALL ON FUNCTION unlink_alerts FROM PUBLIC;
