-- Append-only: no role may change or delete a record. Records go when their referral is erased.
-- Retracting a join can move a record to the other referral (move_referral_record).
ALTER TABLE referral_record ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_record_read ON referral_record FOR SELECT TO intake_acts
  USING (
    EXISTS (
      SELECT FROM referral r
      WHERE r.referral_id = referral_record.referral_id AND referral_roles(r.referral_id, r.organisation) && referral_record.readers
    )
    AND (kind <> 'note' OR organisation = (SELECT current_setting('app.organisation', true)))
  );
CREATE POLICY referral_record_system ON referral_record TO intake_acts USING ((SELECT is_system()));
CREATE POLICY referral_record_background ON referral_record TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON referral_record TO intake_acts, intake_projections, intake_worker;
