-- Transfers a case to another authority, on a senior officer's recorded action. Row-level security would refuse this as an ordinary update.
-- A case cannot be transferred out from under a court's or monitor's order, or a suspension after a restore.
CREATE FUNCTION transfer_case(of_return uuid, of_act uuid) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  receiver text;
BEGIN
  LOCK TABLE public.suspension_order IN SHARE MODE NOWAIT;
  SELECT x.assignee
  INTO receiver
  FROM public.assignment x
    JOIN public.act a ON a.act_id = x.act_id AND a.return_id = x.return_id
  WHERE x.return_id = of_return
    AND x.act_id = of_act
    AND x.kind = 'authority'
    AND a.kind = 'hand-over-case'
    AND a.recorded_by = current_setting('app.user_id', true)
    AND a.organisation = current_setting('app.organisation', true);
  IF EXISTS (
    SELECT FROM public.suspension_order o
      LEFT JOIN public.suspension_order_end e USING (suspension_order_id)
    WHERE o.ordered_organisation = 'system' AND o.organisation = (SELECT current_setting('app.organisation', true)) AND e.ended_at IS NULL
  ) THEN
    RAISE EXCEPTION 'Suspended after a restore' USING ERRCODE = 'check_violation', CONSTRAINT = 'hand_over_after_restore';
  END IF;
  IF EXISTS (
    SELECT FROM public.planned_return r
      JOIN public.return_revision v USING (return_id, revision)
      JOIN public.suspension_order o
        ON o.organisation = r.organisation
        AND (
          o.country IS NULL
          OR v.destination_country IS NULL
          OR EXISTS (SELECT FROM public.return_revision w WHERE w.return_id = of_return AND w.destination_country = o.country)
        )
    WHERE r.return_id = of_return
      AND receiver IS NOT NULL
      AND r.state NOT IN ('arrived', 'in-follow-up')
      AND (o.ordered_role = 'monitor' OR o.source <> 'authority')
      AND NOT EXISTS (SELECT FROM public.suspension_order_end e WHERE e.suspension_order_id = o.suspension_order_id)
  ) THEN
    RAISE EXCEPTION 'Under a general stop' USING ERRCODE = 'check_violation', CONSTRAINT = 'hand_over_under_order';
  END IF;
  UPDATE public.planned_return p
  SET organisation = receiver,
    responsible_officer = NULL,
    deputy = NULL,
    deputy_from = NULL,
    deputy_until = NULL,
    team = NULL,
    attention = '{}',
    next_change_at = public.guard_now()
  WHERE p.return_id = of_return
    AND p.organisation = current_setting('app.organisation', true)
    AND receiver IS NOT NULL
    AND 'senior-officer' = ANY (string_to_array(current_setting('app.roles', true), ','));
  IF NOT FOUND THEN
    RAISE EXCEPTION 'A case is handed over by a senior officer of its authority, by an act on record'
      USING ERRCODE = 'insufficient_privilege';
  END IF;
END $$;
REVOKE ALL ON FUNCTION transfer_case FROM PUBLIC;
GRANT EXECUTE ON FUNCTION transfer_case TO intake_acts;
