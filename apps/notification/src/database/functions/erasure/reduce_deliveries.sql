-- Deletes the deliveries of erased cases and removes them from digests. Those for open alerts stay, without country or due time.
CREATE FUNCTION reduce_deliveries(refs uuid[]) RETURNS void
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  erased CONSTANT text[] := refs;
  nowhere CONSTANT jsonb := '{"country": null, "dueAt": null}';
  to_tell CONSTANT text[] := ARRAY(
    SELECT a.alert_id
    FROM public.alert a
    WHERE a.case_ref = ANY (refs)
      AND (
        a.state = 'open'
        OR (
          a.code = 'AL-15'
          AND 'handover-over' = ANY (a.reasons)
          AND a.state <> 'closed'
          OR a.code IN ('AL-15', 'AL-19')
          AND a.state = 'open'
        )
      )
  );
  emptied uuid[];
BEGIN
  DELETE FROM public.delivery
  WHERE (lower(jsonb_path_query_array(content, 'strict $.**.caseRef')::text)::jsonb) ?| erased
    AND NOT content ? 'items'
    AND (content ->> 'alertId' = ANY (to_tell)) IS NOT TRUE;
  UPDATE public.delivery
  SET content = content || nowhere
  WHERE (lower(jsonb_path_query_array(content, 'strict $.**.caseRef')::text)::jsonb) ?| erased AND NOT content ? 'items';
  -- Digests come last, because the statements above have waited for any digest being assembled.
  WITH digest AS (
    UPDATE public.delivery
    SET content = content || (
      SELECT jsonb_build_object(
        'total',
        (content ->> 'total')::int - count(*) FILTER (WHERE NOT stays),
        'items',
        coalesce(
          jsonb_agg(
            CASE
              WHEN is_hers THEN item || nowhere
              ELSE item
            END
            ORDER BY place
          ) FILTER (WHERE stays),
          '[]'
        )
      )
      FROM jsonb_array_elements(content -> 'items') WITH ORDINALITY AS i (item, place),
        LATERAL (SELECT (lower(item ->> 'caseRef') = ANY (erased)) IS TRUE AS is_hers) h,
        LATERAL (SELECT NOT is_hers OR (item ->> 'alertId' = ANY (to_tell)) IS TRUE AS stays) s
    )
    WHERE (lower(jsonb_path_query_array(content, 'strict $.**.caseRef')::text)::jsonb) ?| erased AND content ? 'items'
    RETURNING delivery_id, content
  )
  SELECT array_agg(delivery_id)
  INTO emptied
  FROM digest
  WHERE content ->> 'total' = '0';
  DELETE FROM public.delivery WHERE delivery_id = ANY (emptied);
END $$;
REVOKE ALL ON FUNCTION reduce_deliveries FROM PUBLIC;
