-- Locks candidates that wait for a score, and returns both encrypted identities of each. `ids` limits them to these returns.
CREATE FUNCTION unscored_matches(ids uuid[], most integer)
RETURNS TABLE (
  match_id uuid, relatives boolean, person_ref uuid, return_id uuid, sealed bytea, first_names bytea, former_numbers bytea, may_be_child boolean
)
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  waiting uuid[];
BEGIN
  -- Unscored matches are few, except after an upgrade.
  waiting := CASE
    WHEN ids IS NULL THEN ARRAY(SELECT m.match_id FROM public.identity_match m WHERE NOT m.is_scored LIMIT most)
    ELSE ARRAY(SELECT m.match_id FROM public.identity_match m WHERE (m.return_id = ANY (ids) OR m.other_return_id = ANY (ids)) AND NOT m.is_scored)
  END;
  RETURN QUERY WITH locked AS (
      SELECT m.* FROM public.identity_match m WHERE m.match_id = ANY (waiting) AND NOT m.is_scored AND public.may_score(m) FOR UPDATE SKIP LOCKED
    )
    SELECT m.match_id, (p.party_id = q.party_id) IS TRUE, side.ref, side.id, i.sealed, i.first_names, i.former_numbers,
      public.may_be_child(side.ref)
    FROM locked m
      JOIN public.planned_return p ON p.return_id = m.return_id
      JOIN public.planned_return q ON q.return_id = m.other_return_id
      CROSS JOIN LATERAL (VALUES (m.person_ref, m.return_id), (m.other_ref, m.other_return_id)) side (ref, id)
      LEFT JOIN public.person_identity i ON i.person_ref = side.ref;
END $$;
REVOKE ALL ON FUNCTION unscored_matches FROM PUBLIC;
GRANT EXECUTE ON FUNCTION unscored_matches TO intake_acts, intake_worker;
