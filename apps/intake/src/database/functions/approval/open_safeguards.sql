-- Lists the open safeguards, each with the stronger of the core effect and the review's effect.
-- Conditions on support are resolved, and validly waived safeguards are left out.
CREATE FUNCTION open_safeguards(of_return uuid, at timestamptz) RETURNS TABLE (code text, rank integer)
LANGUAGE plpgsql ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
#variable_conflict use_column
DECLARE
  p public.planned_return;
  own_wish boolean;
  r public.risk_review := public.current_review(of_return);
  c record;
BEGIN
  SELECT x.* INTO p FROM public.planned_return x WHERE x.return_id = of_return;
  SELECT x.own_wish INTO own_wish FROM public.return_revision x WHERE x.return_id = of_return AND x.revision = p.revision;
  SELECT * INTO c FROM public.support_cover(of_return, at);
  RETURN QUERY SELECT o.code, o.rank
    FROM (
      SELECT l.code, greatest(public.effect_rank(l.effect), public.effect_rank(coalesce(k.effect, 'advisory'))) AS rank
      FROM public.listed_safeguards(r.safeguards) l
        LEFT JOIN public.core_safeguard k ON k.code = l.code
      WHERE l.status = 'open' OR (l.status = 'residual' AND NOT public.residual_holds(l.residual, c.required, c.confirmed, c.complete))
    ) o
    WHERE NOT (
      o.rank = 2
      AND own_wish
      AND (r.safeguards -> 'met' ? 'SG-23') IS TRUE
      AND public.is_validly_waived(of_return, p.revision, o.code)
    );
END $$;
REVOKE ALL ON FUNCTION open_safeguards FROM PUBLIC;
