-- Lets a partner add conflicts of interest to its own record, and change nothing else.
CREATE FUNCTION refuse_own_vetting() RETURNS trigger
LANGUAGE plpgsql AS $$
DECLARE
  declared text[] := ARRAY['conflicts', 'conflict_declared_on', 'version', 'updated_at'];
BEGIN
  IF NOT (acts_for_the_system() OR has_role('operator'))
    AND current_user = 'reintegration_partner_app'
    AND (to_jsonb(NEW) - declared <> to_jsonb(OLD) - declared OR NOT NEW.conflicts @> OLD.conflicts)
  THEN
    RAISE EXCEPTION 'a partner declares its interests and no more' USING ERRCODE = 'insufficient_privilege';
  END IF;
  RETURN NEW;
END $$;
