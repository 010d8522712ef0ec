-- Keeps one stop on a return for exactly as long as any of its referral matches holds it.
-- The system places and ends the stop, so the return names neither the referral nor the identifier.
CREATE FUNCTION hold_for_referral() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  actor CONSTANT text := 'system|referral';
  at CONSTANT timestamptz := public.guard_now();
  new_act CONSTANT uuid := gen_random_uuid();
  p public.planned_return;
  active uuid[];
  payload jsonb;
BEGIN
  SELECT x.* INTO p FROM public.planned_return x WHERE x.return_id = coalesce(NEW.return_id, OLD.return_id) FOR UPDATE;
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  active := ARRAY(
    SELECT s.stop_id FROM public.stop s
    WHERE s.return_id = p.return_id
      AND s.cause = 'referral'
      AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(p.return_id, e.act_id))
  );
  IF EXISTS (SELECT FROM public.referral_match m WHERE m.return_id = p.return_id AND m.holds) = (active <> '{}') THEN
    RETURN NULL;
  END IF;
  IF active = '{}' THEN
    INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
    VALUES (new_act, p.return_id, 'stop', 'system', actor, p.organisation, 'api', at, at, '{"cause": "referral"}');
    INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
    VALUES (at, 'return.stop', actor, p.organisation, '{}', p.case_ref::text, '{"act": "stop", "cause": "referral"}');
    INSERT INTO public.stop (stop_id, return_id, stopped_by, stopped_role, cause, stopped_at, act_id)
    VALUES (gen_random_uuid(), p.return_id, actor, 'system', 'referral', at, new_act);
  ELSE
    payload := jsonb_build_object('stops', active);
    INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
    VALUES (new_act, p.return_id, 'end-stop', 'system', actor, p.organisation, 'api', at, at, payload);
    INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
    VALUES (
      at, 'return.stop-end', actor, p.organisation, '{}', p.case_ref::text,
      jsonb_build_object('act', 'end-stop', 'actId', new_act, 'payload', payload)
    );
    INSERT INTO public.stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id)
    SELECT gen_random_uuid(), s.id, p.return_id, actor, 'system', at, new_act FROM unnest(active) s (id);
  END IF;
  UPDATE public.planned_return x SET next_change_at = at WHERE x.return_id = p.return_id;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_for_referral FROM PUBLIC;
