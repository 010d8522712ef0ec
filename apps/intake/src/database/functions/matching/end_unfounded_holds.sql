-- Ends holds that have lost their ground, in the name of the senior officer who found that two cases are of different people.
-- A hold on a return that this officer approved stays for another senior officer to end.
CREATE FUNCTION end_unfounded_holds(stop_ids uuid[]) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  caller CONSTANT text := current_setting('app.user_id', true);
  authority CONSTANT text := current_setting('app.organisation', true);
  at CONSTANT timestamptz := public.guard_now();
  held record;
  payload jsonb;
BEGIN
  FOR held IN SELECT p.return_id, p.case_ref, array_agg(s.stop_id) AS stops, gen_random_uuid() AS act_id
  FROM public.planned_return p
    JOIN public.stop s USING (return_id)
  WHERE s.stop_id = ANY (stop_ids)
    AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(p.return_id, e.act_id))
    AND NOT public.signatory_accounts(p.return_id, caller) && public.approvers_of(p.return_id)
  GROUP BY p.return_id
  ORDER BY p.return_id LOOP
    UPDATE public.planned_return p SET next_change_at = at WHERE p.return_id = held.return_id;
    payload := jsonb_build_object('stops', held.stops, 'unfounded', true);
    INSERT INTO public.act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, payload)
    VALUES (held.act_id, held.return_id, 'end-stop', 'senior-officer', caller, authority, 'account', at, at, payload);
    INSERT INTO public.audit_entry (recorded_at, action, actor, organisation, roles, subject, detail)
    VALUES (
      at, 'return.stop-end', caller, authority, '{senior-officer}', held.case_ref::text,
      jsonb_build_object('act', 'end-stop', 'actId', held.act_id, 'payload', payload)
    );
    INSERT INTO public.stop_end (stop_end_id, stop_id, return_id, ended_by, ended_role, ended_at, act_id)
    SELECT gen_random_uuid(), s.id, held.return_id, caller, 'senior-officer', at, held.act_id FROM unnest(held.stops) s (id);
  END LOOP;
END $$;
REVOKE ALL ON FUNCTION end_unfounded_holds FROM PUBLIC;
