-- Requires a second operator for a place's first districts. A place without districts counts as near every place of risk.
CREATE FUNCTION refuse_unconfirmed_first_districts() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  IF acts_for_the_system() OR current_user <> 'reintegration_partner_app' OR OLD.premises <> '{}' THEN
    RETURN NEW;
  END IF;
  IF EXISTS (
    SELECT FROM partner p
    WHERE p.partner_id = NEW.partner_id
      AND p.status = 'vetted'
      AND (
        p.proposed -> 'places' @> jsonb_build_array(jsonb_build_object('placeId', NEW.partner_place_id, 'premises', NEW.premises))
        AND p.checked_by <> own_account()
      ) IS NOT TRUE
  ) THEN
    RAISE EXCEPTION 'place % got its districts on one word', NEW.partner_place_id
      USING ERRCODE = 'check_violation', CONSTRAINT = 'partner_place_settled_by_two';
  END IF;
  RETURN NEW;
END $$;
