-- Lists the cases that had an outcome in a period, each once: by its uncleared departure, or else its last decision, or else its withdrawal.
-- An officer gets the own authority's cases, and the system gets all. It runs as the owner, because row-level security would check each
-- joined row again. `stated` lists the facts that are grounds of refusal: [{code, fact, value, if_voluntary}].
-- If it is null, no grounds are worked out.
CREATE FUNCTION reported_cases(since timestamptz, before timestamptz, stated jsonb)
RETURNS TABLE (return_id uuid, outcome text, destination text, gender text, age_band text, basis text, grounds text[], waited interval)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_custom_plan
SET enable_seqscan = on SET work_mem = '64MB' AS $$
#variable_conflict use_column
DECLARE
  authority text := current_setting('app.organisation', true);
  sees_all boolean := public.is_system();
BEGIN
  IF NOT sees_all AND public.is_officer_of(authority) IS NOT TRUE THEN
    RETURN;
  END IF;
  RETURN QUERY
  WITH retracted AS MATERIALIZED (SELECT a.retracts AS act_id FROM public.act a WHERE a.retracts IS NOT NULL),
  ground AS MATERIALIZED (SELECT * FROM jsonb_to_recordset(stated) g (code text, fact text, value text, if_voluntary boolean)),
  reached AS (
    SELECT d.return_id, 'refused' AS outcome, d.decided_at AS at, d.revision, d.attempt, d.review_id
    FROM public.decision d
    WHERE d.outcome = 'refuse' AND NOT EXISTS (SELECT FROM retracted x WHERE x.act_id = d.act_id)
    UNION ALL
    SELECT a.return_id, 'approved', a.granted_at, a.decision_revision, a.attempt, NULL
    FROM public.approval a
    WHERE a.kind = 'decided'
      -- Retracting either signature voids the approval.
      AND NOT EXISTS (
        SELECT FROM public.decision d JOIN retracted x USING (act_id)
        WHERE d.return_id = a.return_id AND d.revision = a.decision_revision AND d.attempt = a.attempt
      )
    UNION ALL
    SELECT w.return_id, 'withdrawn', w.recorded_at, NULL, NULL, NULL
    FROM public.withdrawal w
    WHERE NOT EXISTS (SELECT FROM retracted x WHERE x.act_id = w.act_id)
    UNION ALL
    SELECT d.return_id, 'departed-outside', d.recorded_at, NULL, NULL, NULL
    FROM public.departure d
    WHERE d.outside AND NOT EXISTS (SELECT FROM retracted x WHERE x.act_id = d.act_id)
  ),
  ranked AS (
    SELECT r.*, row_number() OVER (
        PARTITION BY r.return_id ORDER BY r.outcome = 'departed-outside' DESC, r.revision DESC NULLS LAST, r.attempt DESC, r.at DESC
      ) AS place
    FROM reached r
    WHERE r.at >= since AND r.at < before
  ),
  counted AS (
    SELECT l.return_id, l.outcome, l.review_id, v.destination_country, v.stated_gender, v.stated_age_band, v.stated_basis, v.own_wish,
      -- `#> '{}'` decompresses the facts once for all grounds.
      CASE WHEN l.outcome = 'refused' AND stated IS NOT NULL THEN v.facts #> '{}' END AS facts,
      CASE WHEN l.revision IS NOT NULL THEN l.at - p.submitted_at END AS waited
    FROM ranked l
      JOIN public.planned_return p ON p.return_id = l.return_id
      JOIN public.return_revision v ON v.return_id = l.return_id AND v.revision = coalesce(l.revision, p.revision)
    -- With `= 1`, the planner would expect hardly any rows.
    WHERE l.place < 2
      AND (sees_all OR p.organisation = authority)
      AND NOT EXISTS (
        SELECT FROM public.closing c
        WHERE c.return_id = l.return_id AND c.reason IN ('duplicate', 'registered-in-error')
          AND NOT EXISTS (SELECT FROM retracted x WHERE x.act_id = c.act_id)
      )
    OFFSET 0
  )
  SELECT c.return_id, c.outcome, c.destination_country, c.stated_gender, c.stated_age_band, c.stated_basis,
    -- This runs for each refusal. `UNION` would clear a hash table every time, and a function in `FROM` would set up a row store.
    CASE WHEN c.facts IS NOT NULL THEN (
      SELECT coalesce(array_agg(DISTINCT named.code), '{}')
      FROM (
        SELECT g.code FROM ground g WHERE (g.if_voluntary OR NOT c.own_wish) AND c.facts ->> g.fact = g.value
        UNION ALL
        -- An adverse finding, or a legal bar that is stated. A pending SG-29 only awaits the medical examination.
        SELECT jsonb_path_query(r.safeguards, '$.open[*] ? (@.standing == "adverse" && @.effect != "advisory"
          || @.standing == "pending" && @.effect == "absolute-bar" && @.code != "SG-29")') ->> 'code'
        FROM public.risk_review r
        WHERE r.review_id = c.review_id
      ) named
    ) END,
    c.waited
  FROM counted c;
END $$;
REVOKE ALL ON FUNCTION reported_cases FROM PUBLIC;
GRANT EXECUTE ON FUNCTION reported_cases TO intake_acts, intake_worker;
