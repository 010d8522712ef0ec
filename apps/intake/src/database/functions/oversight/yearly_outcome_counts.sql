-- Counts a year's outcomes across authorities, for people who consent to research (CN-07).
-- Counts are rounded down to fives, and smaller groups are omitted.
CREATE FUNCTION yearly_outcome_counts(of_year integer) RETURNS TABLE (return_basis text, destination_country text, outcome text,
  at_least integer)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
  SELECT coalesce(v.facts ->> 'returnBasis', 'unknown'),
    coalesce(v.facts ->> 'destinationCountry', 'unknown'),
    CASE closed.reason
      WHEN 'refusal-final' THEN 'refused'
      WHEN 'withdrawn' THEN 'withdrawn'
      ELSE p.state
    END,
    (count(*) / 5 * 5)::int
  FROM public.planned_return p
    JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
    JOIN public.person n ON n.return_id = p.return_id AND n.role = 'principal' AND n.left_at IS NULL
    LEFT JOIN LATERAL (
      SELECT c.reason
      FROM public.closing c
      WHERE p.state = 'closed' AND c.return_id = p.return_id AND NOT public.is_retracted(c.return_id, c.act_id)
      ORDER BY c.recorded_at DESC
      LIMIT 1
    ) closed
      ON true
  WHERE (closed.reason IN ('duplicate', 'registered-in-error')) IS NOT TRUE
    AND p.submitted_at >= make_timestamptz(of_year, 1, 1, 0, 0, 0, 'UTC')
    AND p.submitted_at < make_timestamptz(of_year + 1, 1, 1, 0, 0, 0, 'UTC')
    AND p.state IN ('refused', 'withdrawn', 'closed')
    AND public.is_consent_valid(p.return_id, n.person_ref, 'CN-07')
  GROUP BY 1, 2, 3
  HAVING count(*) >= 5
  ORDER BY 1, 2, 3
$$;
REVOKE ALL ON FUNCTION yearly_outcome_counts FROM PUBLIC;
GRANT EXECUTE ON FUNCTION yearly_outcome_counts TO intake_acts;
