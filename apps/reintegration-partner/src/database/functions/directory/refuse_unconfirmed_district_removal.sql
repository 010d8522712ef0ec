-- Requires a second operator to remove a district from a vetted partner's premises.
CREATE FUNCTION refuse_unconfirmed_district_removal() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  IF acts_for_the_system() OR current_user <> 'reintegration_partner_app' OR NEW.premises @> OLD.premises THEN
    RETURN NEW;
  END IF;
  IF EXISTS (
    SELECT FROM partner p
    WHERE p.partner_id = NEW.partner_id AND p.status = 'vetted' AND (p.proposed ? 'places' AND p.checked_by <> own_account()) IS NOT TRUE
  ) THEN
    RAISE EXCEPTION 'place % left a district on one word', NEW.partner_place_id
      USING ERRCODE = 'check_violation', CONSTRAINT = 'partner_place_left_by_two';
  END IF;
  RETURN NEW;
END $$;
