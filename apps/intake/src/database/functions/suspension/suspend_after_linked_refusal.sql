-- Suspends approvals on linked cases when the person refuses consent or withdraws from this one.
CREATE FUNCTION suspend_after_linked_refusal() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  a record;
BEGIN
  FOR a IN SELECT p.return_id, l.approval_id, public.consent_obstacles(p.return_id) AS causes
  FROM
    (
      SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = NEW.return_id
      UNION
      SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = NEW.return_id
    ) f (file_id)
    JOIN public.planned_return p ON p.return_id = f.file_id AND p.state IN ('approved', 'under-review')
    CROSS JOIN LATERAL (SELECT x.approval_id FROM public.approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) l
  WHERE NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = p.return_id AND s.approval_id = l.approval_id)
  ORDER BY 1 LOOP
    IF cardinality(a.causes) > 0 THEN
      PERFORM public.suspend_approval(a.return_id, a.approval_id, a.causes);
    END IF;
  END LOOP;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION suspend_after_linked_refusal FROM PUBLIC;
