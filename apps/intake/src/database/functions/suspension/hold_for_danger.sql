-- Places a hold on the return that a danger report concerns and on the person's family, once per report. Returns the cases it held.
-- Departed, withdrawn and closed cases are held too, in case they resume. With `of_act`, only relatives who have not left are held.
CREATE FUNCTION hold_for_danger(of_return uuid, of_version integer, of_act uuid DEFAULT NULL::uuid, of_only uuid DEFAULT NULL::uuid)
RETURNS SETOF uuid
LANGUAGE plpgsql SECURITY DEFINER ROWS 10 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  actor CONSTANT text := 'system|not-safe';
  held_at CONSTANT timestamptz := public.guard_now();
  files CONSTANT uuid[] := of_return || ARRAY(
    SELECT f.earlier_id FROM public.earlier_file f WHERE f.return_id = of_return AND NOT f.by_name
    UNION
    SELECT f.return_id FROM public.earlier_file f WHERE f.earlier_id = of_return AND NOT f.by_name
  );
  concerned uuid[] := of_return || ARRAY(
    SELECT m.return_id
    FROM public.planned_return p
      JOIN public.party f USING (party_id)
      JOIN public.planned_return m USING (party_id)
    WHERE p.return_id = ANY (files) AND f.kind = 'family'
  );
  halted uuid[];
BEGIN
  -- A report stored on this case already holds its linked cases through open_questions().
  IF NOT EXISTS (SELECT FROM public.arrival_event e WHERE e.return_id = of_return AND e.version = of_version) THEN
    concerned := concerned || files;
  END IF;
  concerned := ARRAY(SELECT id FROM unnest(concerned) id WHERE id = coalesce(of_only, id));
  PERFORM FROM public.planned_return p WHERE p.return_id = ANY (concerned) ORDER BY p.return_id FOR UPDATE;
  WITH
    held AS MATERIALIZED (
      SELECT p.return_id, p.case_ref, p.organisation, named.stop_id, gen_random_uuid() AS act_id
      FROM public.planned_return p,
        public.danger_hold_id(p.return_id, of_return, of_version, of_act) named (stop_id)
      WHERE p.return_id = ANY (concerned)
        AND p.state <> 'draft'
        AND (of_act IS NULL OR p.return_id <> ALL (files) AND (public.active_departure(p.return_id)).departure_id IS NULL)
        AND NOT EXISTS (SELECT FROM public.stop s WHERE s.stop_id = named.stop_id AND s.return_id = p.return_id)
        AND NOT EXISTS (SELECT FROM public.erasure x WHERE x.return_id = p.return_id AND x.part = 'file')
        AND NOT EXISTS (
          SELECT FROM public.arrival_event e
          WHERE e.return_id = p.return_id
            AND e.kind = 'confirmed'
            AND e.detail @> '{"handoverAccepted": true}'
            AND e.at >= (public.active_departure(p.return_id)).departed_at
        )
    ),
    acted AS (
      INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
      SELECT h.act_id, h.return_id, 'stop', 'system', actor, h.organisation, 'api', held_at, held_at, '{"cause": "not-safe"}' FROM held h
    ),
    logged AS (
      INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
      SELECT held_at, 'return.stop', actor, h.organisation, '{}', h.case_ref::text, '{"act": "stop", "cause": "not-safe"}' FROM held h
    ),
    stopped AS (
      INSERT INTO public.stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id)
      SELECT h.stop_id, h.return_id, actor, 'system', 'not-safe', held_at, h.act_id FROM held h
    )
  SELECT array_agg(h.return_id)
  INTO halted
  FROM held h;
  UPDATE public.planned_return p SET next_change_at = held_at WHERE p.return_id = ANY (halted);
  RETURN QUERY SELECT unnest(halted);
END $$;
REVOKE ALL ON FUNCTION hold_for_danger FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_danger TO intake_projections;
