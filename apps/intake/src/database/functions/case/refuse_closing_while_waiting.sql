-- Refuses to close a refused case while the person awaits the notification or the outcome of protection.
CREATE FUNCTION refuse_closing_while_waiting() RETURNS trigger
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  since jsonb;
BEGIN
  SELECT public.after_refusal(p) INTO since
  FROM public.planned_return p
  WHERE p.return_id = NEW.return_id AND p.state IN ('refused', 'withdrawn');
  IF since @> '{"isNotified": false, "failedAttempts": null}' OR since @> '{"isReferred": true, "outcome": null}' THEN
    RAISE EXCEPTION 'The person still waits after the refusal' USING ERRCODE = 'check_violation', CONSTRAINT = 'closing_while_waiting';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_closing_while_waiting FROM PUBLIC;
