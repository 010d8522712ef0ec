ALTER TABLE complaint_entry ENABLE ROW LEVEL SECURITY;
CREATE POLICY complaint_entry_own ON complaint_entry TO intake_acts
  USING (EXISTS (SELECT FROM complaint c WHERE c.complaint_id = complaint_entry.complaint_id));

GRANT SELECT, INSERT, UPDATE (retracted_at, is_text_lost) ON complaint_entry TO intake_acts;
