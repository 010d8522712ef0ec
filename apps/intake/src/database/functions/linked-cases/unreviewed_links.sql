-- Lists the links that hold these returns and that no senior officer has reviewed in their present state. An earlier case always causes a
-- hold, unless it is a relative's open case. A later case causes one only through a refusal or an open question.
CREATE FUNCTION unreviewed_links(returns uuid[], changed uuid[]) RETURNS TABLE (return_id uuid, file_ref uuid)
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
BEGIN
  RETURN QUERY WITH
      pair AS (
        SELECT f.file_ref,
          f.return_id AS held,
          f.earlier_id AS other,
          NOT f.by_name AS is_earlier,
          public.questions_for_linked_case(f.earlier_id, f.return_id) AS own
        FROM public.earlier_file f
        WHERE f.return_id = ANY (returns) AND (f.return_id = ANY (changed) OR f.earlier_id = ANY (changed))
        UNION ALL
        SELECT f.file_ref, f.earlier_id, f.return_id, false, public.questions_for_linked_case(f.return_id, f.earlier_id)
        FROM public.earlier_file f
        WHERE f.earlier_id = ANY (returns) AND (f.return_id = ANY (changed) OR f.earlier_id = ANY (changed))
      ),
      judged AS MATERIALIZED (
        SELECT o.other, public.linked_case_outcome(o.other) AS outcome, public.open_questions(o.other) AS questions
        FROM (SELECT DISTINCT p.other FROM pair p) o
      )
    SELECT p.held, p.file_ref
    FROM pair p
      JOIN judged j ON j.other = p.other
      CROSS JOIN LATERAL (
        SELECT
          CASE
            WHEN x.own = '{}'
            OR x.outcome = 'refused' THEN x.outcome
            ELSE 'suspended'
          END AS outcome,
          x.questions || x.own AS questions
        FROM (SELECT j.outcome AS outcome, j.questions AS questions, p.own AS own) x
      ) o
      JOIN public.planned_return n ON n.return_id = p.held
      JOIN public.planned_return e ON e.return_id = p.other
    WHERE
      CASE
        WHEN p.is_earlier THEN o.outcome IS NOT NULL
        AND NOT (o.outcome = 'open' AND (n.party_id = e.party_id) IS TRUE AND NOT public.have_one_principal(p.held, p.other))
        ELSE o.outcome = 'refused'
        OR (o.outcome = 'suspended' AND o.questions <> '{}')
      END
      AND NOT EXISTS (
        SELECT FROM public.earlier_file_review r
        WHERE r.file_ref = p.file_ref
          AND r.return_id = p.held
          AND (r.outcome = o.outcome OR o.outcome = 'open')
          AND r.questions @> o.questions
          AND NOT public.is_retracted(p.held, r.act_id)
      );
END $$;
REVOKE ALL ON FUNCTION unreviewed_links FROM PUBLIC;
