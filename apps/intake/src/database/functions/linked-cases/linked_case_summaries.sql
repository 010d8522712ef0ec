-- Shows an authority the cases linked to its own: whose they are and their outcome, but never their contents. Unreviewed ones come first.
CREATE FUNCTION linked_case_summaries(of_return uuid)
RETURNS TABLE (file_ref uuid, relation text, authority text, case_ref uuid, outcome text, questions text, named boolean)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
DECLARE
  mine text := current_setting('app.organisation', true);
  halted boolean := EXISTS (
    SELECT FROM public.stop s
    WHERE s.return_id = of_return
      AND s.cause = 'same-person'
      AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id))
  );
  unnamed uuid[];
BEGIN
  IF NOT EXISTS (
    SELECT FROM public.planned_return p WHERE p.return_id = of_return AND (p.organisation = mine OR public.app_has_role('monitor'))
  ) THEN
    RETURN;
  END IF;
  unnamed := ARRAY(SELECT public.unreviewed_links_of(of_return));
  RETURN QUERY SELECT
      f.file_ref,
      CASE
        WHEN f.return_id = of_return THEN 'earlier'
        ELSE 'later'
      END, o.organisation,
      CASE
        WHEN o.organisation = mine
        OR public.app_has_role('monitor') THEN o.case_ref
      END, j.outcome,
      public.questions_digest(j.questions),
      f.file_ref <> ALL (unnamed) AND (f.by_name OR j.outcome IS NULL OR NOT halted)
    FROM
      (
        SELECT *
        FROM public.earlier_file x
        WHERE x.return_id = of_return OR x.earlier_id = of_return
        ORDER BY x.file_ref = ANY (unnamed) DESC, x.found_at, x.file_ref
        LIMIT 100
      ) f
      JOIN public.planned_return o
        ON o.return_id = CASE
          WHEN f.return_id = of_return THEN f.earlier_id
          ELSE f.return_id
        END
      CROSS JOIN LATERAL (
        SELECT
          CASE
            WHEN x.own = '{}'
            OR x.outcome = 'refused' THEN x.outcome
            ELSE 'suspended'
          END AS outcome,
          x.questions || x.own AS questions
        FROM (
          SELECT public.linked_case_outcome(o.return_id) AS outcome,
            public.open_questions(o.return_id) AS questions,
            public.questions_for_linked_case(o.return_id, of_return) AS own
          OFFSET 0
        ) x
      ) j
    ORDER BY f.found_at, f.file_ref;
END $$;
REVOKE ALL ON FUNCTION linked_case_summaries FROM PUBLIC;
GRANT EXECUTE ON FUNCTION linked_case_summaries TO intake_acts;
