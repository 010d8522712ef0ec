-- Lists the returns that must share no partner or journey with this one, because one side was removed from the other's family.
-- It covers every case of both people, until they are in one family again. `is_removed` marks the removed relative's returns.
CREATE FUNCTION kept_apart_from(of_return uuid) RETURNS TABLE (other_id uuid, is_removed boolean)
LANGUAGE plpgsql ROWS 2 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  own uuid[];
BEGIN
  -- Most installations have removed nobody.
  IF NOT EXISTS (SELECT FROM public.planned_return p WHERE p.former_parties IS NOT NULL) THEN
    RETURN;
  END IF;
  own := of_return || ARRAY(SELECT f.file_id FROM public.principal_cases(of_return) f);
  RETURN QUERY SELECT DISTINCT c.return_id, o.was_removed
    FROM public.planned_return p
      CROSS JOIN LATERAL (
        SELECT r.return_id, r.party_id, true
        FROM public.planned_return r
        WHERE r.former_parties IS NOT NULL AND r.former_parties && (p.former_parties || p.party_id)
        UNION ALL
        SELECT m.return_id, m.party_id, false FROM public.planned_return m WHERE m.party_id = ANY (p.former_parties)
      ) o (return_id, party_id, was_removed)
      CROSS JOIN LATERAL (SELECT o.return_id UNION SELECT f.file_id FROM public.principal_cases(o.return_id) f) c (return_id)
    WHERE p.return_id = ANY (own)
      AND (o.party_id = p.party_id) IS NOT TRUE
      AND c.return_id <> ALL (own || public.family_of(of_return));
END $$;
REVOKE ALL ON FUNCTION kept_apart_from FROM PUBLIC;
