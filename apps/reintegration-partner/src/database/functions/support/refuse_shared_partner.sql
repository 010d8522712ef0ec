-- Refuses a confirmation that would give a person at risk and a removed relative the same partner.
CREATE FUNCTION refuse_shared_partner() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  IF NEW.partner_id = ANY (public.partners_kept_from(NEW.case_ref)) THEN
    RAISE EXCEPTION 'partner % may not support this case', NEW.partner_id
      USING ERRCODE = 'check_violation', CONSTRAINT = 'partner_kept_apart';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_shared_partner FROM PUBLIC;
