-- Whether two senior officers waived a waivable safeguard for this revision.
-- A signature lapses when a later review makes a new finding against that safeguard.
CREATE FUNCTION is_validly_waived(of_return uuid, of_revision integer, of_safeguard text) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.core_safeguard k WHERE k.code = of_safeguard AND k.lift = 'L1')
  AND (
    SELECT count(DISTINCT l.signed_by) >= 2
    FROM public.lift l
    WHERE l.return_id = of_return
      AND l.revision = of_revision
      AND l.safeguard = of_safeguard
      AND l.signed_role = 'senior-officer'
      AND NOT coalesce(
        (
          SELECT (array_agg(n.noted ORDER BY n.version DESC))[1] <> coalesce(
            (array_agg(n.noted ORDER BY n.version DESC) FILTER (WHERE n.received_at <= l.signed_at))[1],
            ''
          )
          FROM (
            SELECT k.version, k.received_at,
              (
                SELECT o ->> 'notedAgainst' FROM jsonb_array_elements(k.safeguards -> 'open') o WHERE o ->> 'code' = l.safeguard LIMIT 1
              ) AS noted
            FROM public.risk_review k
            WHERE k.return_id = l.return_id AND k.revision = l.revision
          ) n
        ),
        false
      )
      AND NOT coalesce(
        (
          SELECT (array_agg(f.against ORDER BY f.version DESC))[1]
            AND (array_agg(f.against ORDER BY f.version DESC) FILTER (WHERE f.received_at <= l.signed_at))[1] IS NOT TRUE
          FROM (
            SELECT k.version, k.received_at,
              k.safeguards -> 'open' @> jsonb_build_array(jsonb_build_object('code', l.safeguard, 'standing', 'adverse')) AS against
            FROM public.risk_review k
            WHERE k.return_id = l.return_id AND k.revision = l.revision
          ) f
        ),
        false
      )
      AND NOT public.is_retracted(of_return, l.act_id)
  );
END $$;
REVOKE ALL ON FUNCTION is_validly_waived FROM PUBLIC;
