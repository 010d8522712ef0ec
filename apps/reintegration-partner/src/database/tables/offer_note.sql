ALTER TABLE offer_note ENABLE ROW LEVEL SECURITY;
CREATE POLICY offer_note_own ON offer_note FOR SELECT USING (sees_offer(offer_id));
CREATE POLICY offer_note_said ON offer_note FOR INSERT
  WITH CHECK (
    (SELECT acts_for_the_system())
    OR asked_by = (SELECT own_account())
    AND (SELECT has_role('partner-coordinator', 'partner-liaison'))
    AND sees_offer(offer_id)
  );
CREATE POLICY offer_note_settled ON offer_note FOR UPDATE
  USING ((SELECT acts_for_the_system()) OR (SELECT has_role('officer', 'senior-officer')) AND sees_case(case_ref))
  WITH CHECK ((SELECT acts_for_the_system()) OR answered_by = (SELECT own_account()));
CREATE POLICY offer_note_system ON offer_note USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON offer_note TO reintegration_partner_app;
