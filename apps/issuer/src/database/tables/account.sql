ALTER TABLE account ENABLE ROW LEVEL SECURITY;
CREATE POLICY account_ended ON account FOR UPDATE
  USING (
    (SELECT has_role('operator'))
    OR invited_organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor', 'assessor']
    OR organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker']
  );
CREATE POLICY account_seen ON account FOR SELECT
  USING (
    (SELECT has_role('operator'))
    OR invited_organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor', 'assessor']
    OR organisation = (SELECT own_organisation())
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker']
  );
CREATE POLICY account_system ON account USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE (signed_in_at, ended_at, ended_by, renewed_at) ON account TO issuer_app;
