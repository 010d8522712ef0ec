-- Whether every revision after `base` only added favourable evidence. An approval can be carried over such revisions.
CREATE FUNCTION is_additive_since(of_return uuid, base integer) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT p.revision - base = count(v.revision) FILTER (WHERE v.additive)
    FROM public.planned_return p
      LEFT JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision > base AND v.revision <= p.revision
    WHERE p.return_id = of_return AND p.revision >= base
    GROUP BY p.revision
  )
  AND NOT EXISTS (SELECT FROM public.evidence e WHERE e.return_id = of_return AND e.revision > base AND e.outcome <> 'favourable')
  AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.revision > base);
END $$;
REVOKE ALL ON FUNCTION is_additive_since FROM PUBLIC;
