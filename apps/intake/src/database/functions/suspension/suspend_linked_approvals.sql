-- Suspends approvals of these returns and their linked cases where a consent refusal now applies.
CREATE FUNCTION suspend_linked_approvals(ids uuid[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  linked CONSTANT uuid[] := ARRAY(
    SELECT DISTINCT unnest(ARRAY[f.return_id, f.earlier_id])
    FROM public.earlier_file f
    WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)
  );
  a record;
BEGIN
  IF linked = '{}' THEN
    RETURN;
  END IF;
  FOR a IN SELECT p.return_id, l.approval_id, public.consent_obstacles(p.return_id) AS causes
  FROM public.planned_return p
    CROSS JOIN LATERAL (SELECT x.approval_id FROM public.approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) l
  WHERE p.return_id = ANY (linked)
    AND p.state IN ('approved', 'under-review')
    AND NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = p.return_id AND s.approval_id = l.approval_id)
  ORDER BY 1 LOOP
    IF cardinality(a.causes) > 0 THEN
      PERFORM public.suspend_approval(a.return_id, a.approval_id, a.causes);
    END IF;
  END LOOP;
END $$;
REVOKE ALL ON FUNCTION suspend_linked_approvals FROM PUBLIC;
