-- Requires two operators to vet a partner. Anyone else's change cancels the first operator's check.
CREATE FUNCTION refuse_vetting_alone() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  IF acts_for_the_system() OR current_user <> 'reintegration_partner_app' THEN
    RETURN NEW;
  END IF;
  IF NEW.status = 'vetted' THEN
    IF OLD.status IS DISTINCT FROM 'vetted' AND (OLD.checked_by <> own_account() AND NEW.checked_by = OLD.checked_by) IS NOT TRUE THEN
      RAISE EXCEPTION 'partner % was not vetted by two', NEW.partner_id
        USING ERRCODE = 'check_violation', CONSTRAINT = 'partner_vetted_by_two';
    END IF;
  ELSIF (NEW.checked_by = own_account()) IS NOT TRUE OR NEW.status <> OLD.status THEN
    NEW.checked_by := NULL;
    NEW.checked_person := NULL;
  END IF;
  RETURN NEW;
END $$;
