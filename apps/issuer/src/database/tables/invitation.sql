ALTER TABLE invitation ENABLE ROW LEVEL SECURITY;
CREATE POLICY invitation_ended ON invitation FOR UPDATE
  USING (
    (SELECT has_role('operator'))
    OR invited_organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor', 'assessor']
    OR organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker']
  );
CREATE POLICY invitation_seen ON invitation FOR SELECT
  USING (
    (SELECT has_role('operator'))
    OR invited_organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor', 'assessor']
    OR organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker']
  );
CREATE POLICY invitation_sent ON invitation FOR INSERT
  WITH CHECK (invited_organisation = (SELECT own_organisation()) AND invited_by = (SELECT current_setting('app.user_id', true)));
CREATE POLICY invitation_system ON invitation USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE (released_by, accepted_at, revoked_at, revoked_by) ON invitation TO issuer_app;
