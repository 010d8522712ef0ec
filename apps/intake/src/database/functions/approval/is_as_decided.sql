-- Whether the case is unchanged in substance since revision `base`, so that a reconfirmation can restore an approval decided then. Each
-- later revision must add favourable evidence, correct a typing error in an identity, or be an entry in error or its correction.
CREATE FUNCTION is_as_decided(of_return uuid, base integer) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF coalesce(public.is_additive_since(of_return, base), false) THEN
    RETURN true;
  END IF;
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.return_revision v USING (return_id, revision)
      JOIN public.return_revision b ON b.return_id = p.return_id AND b.revision = base
    WHERE p.return_id = of_return
      AND p.revision > base
      AND (v.facts, v.persons, v.window_earliest, v.window_latest, v.added_services, v.excluded_places)
        IS NOT DISTINCT FROM (b.facts, b.persons, b.window_earliest, b.window_latest, b.added_services, b.excluded_places)
  )
  AND NOT EXISTS (
    SELECT FROM public.return_revision v
      JOIN public.act a USING (return_id, act_id)
    WHERE v.return_id = of_return
      AND v.revision > base
      AND NOT v.additive
      AND (
        a.payload @> '{"identity": "changed"}'
        OR a.payload ? 'happenedAgain'
        OR NOT (
          a.payload @> '{"identity": "corrected"}' AND a.payload -> 'changed' = '[]'
          OR a.payload ? 'corrected'
          OR EXISTS (SELECT FROM public.act c WHERE c.return_id = of_return AND c.payload -> 'enteredIn' @> to_jsonb(v.revision))
        )
      )
  )
  AND NOT EXISTS (SELECT FROM public.return_disclosure d WHERE d.return_id = of_return AND d.revision > base)
  AND NOT EXISTS (SELECT FROM public.evidence e WHERE e.return_id = of_return AND e.revision > base AND e.outcome <> 'favourable')
  AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.revision > base);
END $$;
REVOKE ALL ON FUNCTION is_as_decided FROM PUBLIC;
