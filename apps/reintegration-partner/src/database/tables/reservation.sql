CREATE TRIGGER reservation_changed BEFORE UPDATE ON reservation FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE TRIGGER reservation_given_back AFTER UPDATE ON reservation REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION count_reservations();
CREATE TRIGGER reservation_taken AFTER INSERT ON reservation REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION count_reservations();

ALTER TABLE reservation ENABLE ROW LEVEL SECURITY;
CREATE POLICY reservation_system ON reservation USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT (reservation_id, confirmation_id, case_ref, partner_service_id, code, units, held_from, held_until),
  UPDATE (released) ON reservation TO reintegration_partner_app;
