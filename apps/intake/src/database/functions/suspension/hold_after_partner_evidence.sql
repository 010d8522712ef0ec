-- Holds a case again when partner evidence is filed after a partner was barred from it.
CREATE FUNCTION hold_after_partner_evidence() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_partner_evidence(ARRAY[p.case_ref])
  FROM public.planned_return p
  WHERE p.return_id = NEW.return_id
    AND EXISTS (SELECT FROM public.partner_heard_out o WHERE o.return_id = p.return_id)
    AND NOT EXISTS (
      SELECT FROM public.stop s
      WHERE s.return_id = p.return_id
        AND s.cause = 'papers-in-doubt'
        AND NOT EXISTS (
          SELECT FROM public.stop_end looked WHERE looked.stop_id = s.stop_id AND NOT public.is_retracted(p.return_id, looked.act_id)
        )
    );
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION hold_after_partner_evidence FROM PUBLIC;
