-- Refuses a decision without reasons.
-- They are encrypted, so the check is on length: 63 bytes hold 20 characters, their JSON wrapper and the AES-256-GCM overhead.
CREATE FUNCTION refuse_unreasoned_decision() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM public.act a WHERE a.return_id = NEW.return_id AND a.act_id = NEW.act_id AND octet_length(a.sealed) >= 63) THEN
    RAISE EXCEPTION 'A decision gives its reasons' USING ERRCODE = 'check_violation', CONSTRAINT = 'decision_reasons';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unreasoned_decision FROM PUBLIC;
