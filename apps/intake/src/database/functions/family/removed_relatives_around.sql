-- Lists the cases at risk among these returns and those kept apart from them, each with the cases of its removed relatives.
-- With `or_none`, the given returns are listed even if they have no removed relative.
CREATE FUNCTION removed_relatives_around(ids uuid[], or_none boolean) RETURNS TABLE (case_ref uuid, removed uuid[])
LANGUAGE plpgsql SECURITY DEFINER ROWS 2 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM public.planned_return p WHERE p.former_parties IS NOT NULL) THEN
    RETURN;
  END IF;
  ids := ids || ARRAY(SELECT k.other_id FROM unnest(ids) id, public.kept_apart_from(id) k WHERE NOT k.is_removed);
  RETURN QUERY SELECT p.case_ref, r.refs
    FROM public.planned_return p
      CROSS JOIN LATERAL (
        SELECT coalesce(array_agg(o.case_ref ORDER BY o.case_ref), '{}')
        FROM public.kept_apart_from(p.return_id) k
          JOIN public.planned_return o ON o.return_id = k.other_id
        WHERE k.is_removed
      ) r (refs)
    WHERE p.return_id = ANY (ids) AND (or_none OR r.refs <> '{}');
END $$;
REVOKE ALL ON FUNCTION removed_relatives_around FROM PUBLIC;
GRANT EXECUTE ON FUNCTION removed_relatives_around TO intake_acts, intake_projections;
