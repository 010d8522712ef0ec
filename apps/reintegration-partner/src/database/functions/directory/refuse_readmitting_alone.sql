-- Requires a second operator to readmit a once-vetted partner or change its contacts, because it may still look after people.
CREATE FUNCTION refuse_readmitting_alone() RETURNS trigger
LANGUAGE plpgsql SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  NEW.was_vetted := OLD.was_vetted OR 'vetted' IN (OLD.status, NEW.status);
  IF OLD.status = 'vetted' AND NEW.status = 'vetted' THEN
    RETURN NEW;
  END IF;
  IF (OLD.was_vetted OR OLD.status = 'vetted')
    AND NOT acts_for_the_system()
    AND current_user = 'reintegration_partner_app'
    AND (
      OLD.status = 'suspended'
      AND NEW.status = 'invited'
      OR NEW.status = 'vetted'
      AND OLD.proposed IS NOT NULL
      OR (OLD.checked_by <> own_account() AND OLD.proposed IS NOT NULL AND NEW.proposed IS NULL) IS NOT TRUE
      AND (
        NEW.contact_email <> coalesce(OLD.contact_email, '')
        OR NEW.contact_phone <> coalesce(OLD.contact_phone, '')
        OR NEW.has_account <> OLD.has_account
        OR NOT NEW.conflicts @> OLD.conflicts
      )
    )
  THEN
    RAISE EXCEPTION 'trust in partner % was widened by one', NEW.partner_id
      USING ERRCODE = 'check_violation', CONSTRAINT = 'partner_changed_by_two';
  END IF;
  -- Anyone else's change cancels a first vetting check, but an unchanged proposal stays with its author.
  IF NEW.checked_by IS NULL AND NEW.status = OLD.status AND OLD.proposed || NEW.proposed = OLD.proposed THEN
    NEW.checked_by := OLD.checked_by;
    NEW.checked_person := OLD.checked_person;
  ELSIF NEW.checked_by IS NULL OR OLD.proposed IS NOT NULL AND NEW.proposed IS NULL THEN
    NEW.proposed := NULL;
    NEW.checked_by := NULL;
    NEW.checked_person := NULL;
  END IF;
  RETURN NEW;
END $$;
