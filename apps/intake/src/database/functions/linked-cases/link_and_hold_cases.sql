-- Links these returns to other cases of the same people through the blind index, across authorities, and applies hold_linked_cases().
-- Registering again therefore cannot bypass a refusal. A name alone links cases only if one lacks a birth year and has an open question.
CREATE FUNCTION link_and_hold_cases(ids uuid[]) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.earlier_file (return_id, earlier_id, found_at)
  SELECT DISTINCT
    CASE
      WHEN before THEN a
      ELSE b
    END,
    CASE
      WHEN before THEN b
      ELSE a
    END,
    public.guard_now()
  FROM (
    SELECT x.return_id AS a, y.return_id AS b, (q.submitted_at, q.return_id) < (p.submitted_at, p.return_id) AS before
    FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> x.return_id
      JOIN public.planned_return p ON p.return_id = x.return_id
      JOIN public.planned_return q ON q.return_id = y.return_id
    WHERE x.return_id = ANY (ids) AND x.identifying AND y.identifying AND p.submitted_at IS NOT NULL AND q.submitted_at IS NOT NULL
  ) pair
  ON CONFLICT DO NOTHING;
  UPDATE public.earlier_file f
  SET by_name = false
  WHERE f.by_name
    AND (f.return_id = ANY (ids) OR f.earlier_id = ANY (ids))
    AND EXISTS (
      SELECT FROM public.person_token x
        JOIN public.person_token y USING (token)
      WHERE x.return_id = f.return_id AND y.return_id = f.earlier_id AND x.identifying AND y.identifying
    );
  IF (SELECT count(*) FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)) > 0 THEN
    INSERT INTO public.person_pair (person_ref, other_ref)
    SELECT DISTINCT least(x.person_ref, y.person_ref), greatest(x.person_ref, y.person_ref)
    FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> x.return_id AND y.identifying
    WHERE x.return_id = ANY (ids) AND x.identifying AND x.token >= 0
    ORDER BY 1, 2
    ON CONFLICT DO NOTHING;
  END IF;
  WITH
    alike AS MATERIALIZED (
      SELECT a.held, a.asked
      FROM
        (
          SELECT n.mine, n.other FROM public.name_matches(ids) n
          UNION
          SELECT n.other, n.mine FROM public.name_matches(ids) n
        ) a (held, asked)
        JOIN public.planned_return h ON h.return_id = a.held
      WHERE h.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
    ),
    questioned AS MATERIALIZED (SELECT a.asked FROM (SELECT DISTINCT x.asked FROM alike x) a WHERE public.has_open_question(a.asked))
  INSERT INTO public.earlier_file (return_id, earlier_id, found_at, by_name)
  SELECT
    CASE
      WHEN before THEN held
      ELSE asked
    END,
    CASE
      WHEN before THEN asked
      ELSE held
    END,
    public.guard_now(),
    true
  FROM (
    SELECT a.held, a.asked, (q.submitted_at, q.return_id) < (h.submitted_at, h.return_id) AS before
    FROM alike a
      JOIN questioned USING (asked)
      JOIN public.planned_return h ON h.return_id = a.held
      JOIN public.planned_return q ON q.return_id = a.asked
  ) pair
  ON CONFLICT DO NOTHING;
  DECLARE
    halted CONSTANT int := public.hold_linked_cases(ids);
  BEGIN
    PERFORM public.apply_entry_refusals(ids);
    RETURN halted;
  END;
END $$;
REVOKE ALL ON FUNCTION link_and_hold_cases FROM PUBLIC;
GRANT EXECUTE ON FUNCTION link_and_hold_cases TO intake_worker;
