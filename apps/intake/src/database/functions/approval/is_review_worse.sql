-- Whether the newer review raises any risk level, newly concerns a child or opens a safeguard. A missing review counts as worse.
CREATE FUNCTION is_review_worse(old_review uuid, new_review uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  levels CONSTANT text[] := '{standard,elevated,high,critical}';
  a public.risk_review;
  b public.risk_review;
BEGIN
  SELECT x.* INTO a FROM public.risk_review x WHERE x.review_id = old_review;
  SELECT x.* INTO b FROM public.risk_review x WHERE x.review_id = new_review;
  RETURN a.review_id IS NULL
  OR b.review_id IS NULL
  OR array_position(levels, b.overall_level) > array_position(levels, a.overall_level)
  OR array_position('{low,moderate,high,extreme,unknown}'::text[], b.destination_level) > array_position(
    '{low,moderate,high,extreme,unknown}'::text[],
    a.destination_level
  )
  OR array_position('{low,moderate,high,extreme,unknown}'::text[], b.individual_level) > array_position(
    '{low,moderate,high,extreme,unknown}'::text[],
    a.individual_level
  )
  OR (b.child AND NOT a.child)
  OR EXISTS (
    SELECT FROM public.listed_safeguards(b.safeguards) n
    WHERE n.status IN ('open', 'residual')
      AND NOT EXISTS (SELECT FROM public.listed_safeguards(a.safeguards) o WHERE o.code = n.code AND o.status IN ('open', 'residual'))
  );
END $$;
REVOKE ALL ON FUNCTION is_review_worse FROM PUBLIC;
