-- Holds each active return that has a linked case which no senior officer has reviewed in its present state. Returns the number held.
CREATE FUNCTION hold_linked_cases(ids uuid[]) RETURNS integer
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  free uuid[];
  held uuid[];
  acts uuid[];
BEGIN
  free := ARRAY(
    SELECT n.return_id
    FROM public.planned_return n
    WHERE
      n.return_id IN (
        SELECT f.return_id FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)
        UNION
        SELECT f.earlier_id FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)
      )
      AND n.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
      AND NOT EXISTS (
        SELECT FROM public.stop s
        WHERE s.return_id = n.return_id
          AND s.cause = 'same-person'
          AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(n.return_id, e.act_id))
      )
  );
  IF free = '{}' THEN
    RETURN 0;
  END IF;
  held := ARRAY(SELECT DISTINCT u.return_id FROM public.unreviewed_links(free, ids) u ORDER BY 1);
  IF held = '{}' THEN
    RETURN 0;
  END IF;
  PERFORM FROM public.planned_return p WHERE p.return_id = ANY (held) ORDER BY p.return_id FOR UPDATE;
  acts := ARRAY(SELECT gen_random_uuid() FROM unnest(held));
  INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
  SELECT h.act_id, p.return_id, 'stop', 'system', 'system|same-person', p.organisation, 'api',
    public.guard_now(),
    public.guard_now(),
    '{"cause": "same-person"}'
  FROM unnest(held, acts) h (return_id, act_id)
    JOIN public.planned_return p USING (return_id);
  INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
  SELECT public.guard_now(),
    'return.stop', 'system|same-person', p.organisation, '{}', p.case_ref::text,
    jsonb_build_object('act', 'stop', 'cause', 'same-person')
  FROM public.planned_return p
  WHERE p.return_id = ANY (held);
  INSERT INTO public.stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id)
  SELECT gen_random_uuid(), h.return_id, 'system|same-person', 'system', 'same-person', public.guard_now(), h.act_id
  FROM unnest(held, acts) h (return_id, act_id);
  UPDATE public.planned_return n SET next_change_at = public.guard_now() WHERE n.return_id = ANY (held);
  RETURN cardinality(held);
END $$;
REVOKE ALL ON FUNCTION hold_linked_cases FROM PUBLIC;
