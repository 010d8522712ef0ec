-- Lists the accounts that removed a grave fact without newer evidence, each with its action. They may not sign.
-- An author's correction on the day of entry does not count, nor does a fact that has been restored.
-- It reads the revisions themselves, so it covers every writer. The TypeScript counterpart is graveFactsRemoved().
CREATE FUNCTION grave_fact_droppers(of_return uuid) RETURNS TABLE (account text, act_id uuid)
LANGUAGE plpgsql STABLE SECURITY DEFINER ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  grave_values CONSTANT jsonb := public.grave_facts();
  newest CONSTANT int := (SELECT max(v.revision) FROM public.return_revision v WHERE v.return_id = of_return);
BEGIN
  IF NOT EXISTS (
    SELECT FROM public.return_revision v
    WHERE v.return_id = of_return AND v.revision > 1 AND (grave_values ?| v.changed OR v.changed && '{persons,responsibleStateTransfer}') IS NOT FALSE
  ) THEN
    RETURN;
  END IF;
  RETURN QUERY WITH
    -- `label` names the fact as an action's payload does.
    grave AS MATERIALIZED (
      SELECT v.revision, s.name, s.person, s.value, concat_ws(':', s.name, s.companion) AS label
      FROM public.return_revision v
        CROSS JOIN LATERAL (
          SELECT f.key, '', NULL, f.value FROM jsonb_each_text(v.facts - '{travelFitness,bestInterestsOutcome}'::text[]) f
          UNION ALL
          SELECT f.key, n ->> 'personRef', CASE WHEN n ->> 'role' <> 'principal' THEN n ->> 'personRef' END, f.value
          FROM jsonb_array_elements(v.persons) n,
            jsonb_each_text(n) f
        ) s (name, person, companion, value)
      WHERE v.return_id = of_return AND grave_values -> s.name ? s.value
    ),
    -- Values that a user entered, as opposed to those that a finding set or a retraction restored.
    entered AS (
      SELECT g.revision, g.name, g.person, a.recorded_by, (v.recorded_at AT TIME ZONE 'UTC')::date AS day, was.value IS NULL AS is_first
      FROM grave g
        JOIN public.return_revision v ON v.return_id = of_return AND v.revision = g.revision
        JOIN public.act a ON a.act_id = v.act_id
        LEFT JOIN grave was ON (was.revision, was.name, was.person) = (g.revision - 1, g.name, g.person)
      WHERE a.kind IN ('submit', 'revise')
        AND (was.value IS DISTINCT FROM g.value OR a.payload -> 'happenedAgain' ? g.label)
        AND (a.payload -> 'revived' ? g.label) IS NOT TRUE
    )
  SELECT DISTINCT a.recorded_by, a.act_id
  FROM grave g
    JOIN public.return_revision b ON b.return_id = of_return AND b.revision = g.revision
    JOIN public.return_revision v ON v.return_id = of_return AND v.revision = g.revision + 1
    JOIN public.act a ON a.act_id = v.act_id
    LEFT JOIN grave kept ON (kept.revision, kept.name, kept.person) = (v.revision, g.name, g.person)
  WHERE CASE
      -- A transfer to another State ends the wait for an asylum claim (SG-20), and is a weaker bar than granted protection.
      WHEN g.name = 'asylumStatus'
      AND v.facts @> '{"responsibleStateTransfer": "yes"}'
      AND CASE g.value WHEN 'protected' THEN kept.value <> g.value ELSE NOT b.facts @> '{"responsibleStateTransfer": "yes"}' END
      THEN EXISTS (
        SELECT FROM public.return_revision x
        WHERE x.return_id = of_return AND x.revision = newest AND x.facts @> '{"responsibleStateTransfer": "yes"}'
      )
      WHEN kept.value IS NULL OR kept.value <> g.value AND kept.value IN ('protected', 'time-limit-running')
      THEN NOT EXISTS (SELECT FROM grave x WHERE (x.revision, x.name, x.person, x.value) = (newest, g.name, g.person, g.value))
    END
    AND (a.payload -> 'answeredByPaper' ? g.label OR a.payload -> 'outdated' ? g.label) IS NOT TRUE
    -- The person is still on the return, and has not simply come of age.
    AND (g.person = '' OR v.persons @> jsonb_build_array(jsonb_build_object('personRef', g.person)))
    AND NOT (g.name = 'childSituation' AND v.facts @> '{"isChild": "no"}')
    -- In a voluntary return, a procedure may reach its ordinary end.
    AND (
      b.own_wish
      AND v.own_wish
      AND (
        (g.name, v.facts ->> g.name) IN (
          ('identificationStatus', 'confirmed'), ('identificationStatus', 'presumed-final'), ('reflectionStatus', 'ended')
        )
        OR g.value = 'time-limit-running' AND v.facts ? g.name
      )
    ) IS NOT TRUE
    AND EXISTS (SELECT FROM entered e WHERE (e.name, e.person) = (g.name, g.person) AND e.revision <= g.revision)
    AND (
      SELECT e.recorded_by = a.recorded_by AND e.day = (v.recorded_at AT TIME ZONE 'UTC')::date
      FROM entered e
      WHERE (e.name, e.person) = (g.name, g.person) AND e.revision <= g.revision AND (e.is_first OR e.recorded_by <> a.recorded_by)
      ORDER BY e.revision DESC
      LIMIT 1
    ) IS NOT TRUE;
END $$;
REVOKE ALL ON FUNCTION grave_fact_droppers FROM PUBLIC;
GRANT EXECUTE ON FUNCTION grave_fact_droppers TO intake_acts;
