ALTER TABLE funding_terms ENABLE ROW LEVEL SECURITY;
CREATE POLICY funding_terms_own ON funding_terms USING (authority = (SELECT own_organisation()));
CREATE POLICY funding_terms_system ON funding_terms USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON funding_terms TO reintegration_partner_app;
