-- Whether an accompanying person is or may be a child and has no parent on the return.
-- Relations are stated towards the principal, so only the principal's child, or a sibling beside a shared parent, is known to have one.
-- A stated parent must be plausibly old enough, and the family must not be involved in the trafficking.
CREATE FUNCTION has_child_without_parent(persons jsonb, facts jsonb) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF (persons @> '[{"role": "accompanying"}]') IS NOT TRUE THEN
    RETURN false;
  END IF;
  RETURN EXISTS (
    WITH along AS (
      SELECT coalesce(x.person ->> 'relation', '') AS relation,
        x.person ->> 'ageBand' AS age_band,
        x.person ? 'countsAsChild' AS counts_as_child,
        coalesce(x.person ->> 'ageBand', '') IN ('18-20', '21-29', '30-59', '60-plus') AS is_of_age
      FROM jsonb_array_elements(persons) x (person)
      WHERE x.person ->> 'role' = 'accompanying'
    )
    SELECT FROM along c
    WHERE (NOT c.is_of_age OR c.counts_as_child)
      AND (
        c.relation NOT IN ('child', 'son', 'daughter')
        OR (
          (jsonb_path_query_first(persons, '$[*] ? (@.role == "principal").ageBand') #>> '{}') = '0-11'
          OR (jsonb_path_query_first(persons, '$[*] ? (@.role == "principal").ageBand') #>> '{}') IN ('12-15', '16-17', 'under-18', '18-20')
          AND c.age_band IN ('12-15', '16-17', '18-20')
          OR (jsonb_path_query_first(persons, '$[*] ? (@.role == "principal").ageBand') #>> '{}') IN (
            '12-15', '16-17', 'under-18', '18-20', '21-29'
          )
          AND c.age_band IN ('21-29', '30-59', '60-plus')
        ) IS TRUE
      )
      AND NOT (
        c.relation IN ('sibling', 'brother', 'sister')
        AND (facts ->> 'familyInvolved' = 'no') IS TRUE
        AND EXISTS (
          SELECT FROM along p
          WHERE
            NOT (
              p.age_band = '0-11'
              OR p.age_band IN ('12-15', '16-17', 'under-18', '18-20')
              AND c.age_band IN ('12-15', '16-17', '18-20')
              OR p.age_band IN ('12-15', '16-17', 'under-18', '18-20', '21-29')
              AND c.age_band IN ('21-29', '30-59', '60-plus')
            ) IS TRUE
            AND NOT (
              p.age_band = '0-11'
              OR p.age_band IN ('12-15', '16-17', 'under-18', '18-20')
              AND (jsonb_path_query_first(persons, '$[*] ? (@.role == "principal").ageBand') #>> '{}') IN ('12-15', '16-17', '18-20')
              OR p.age_band IN ('12-15', '16-17', 'under-18', '18-20', '21-29')
              AND (jsonb_path_query_first(persons, '$[*] ? (@.role == "principal").ageBand') #>> '{}') IN ('21-29', '30-59', '60-plus')
            ) IS TRUE
            AND p.is_of_age
            AND p.relation IN ('parent', 'mother', 'father')
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION has_child_without_parent FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_child_without_parent TO intake_acts, intake_projections, intake_worker;
