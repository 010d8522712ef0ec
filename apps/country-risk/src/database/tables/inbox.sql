ALTER TABLE inbox ENABLE ROW LEVEL SECURITY;
CREATE POLICY inbox_own ON inbox
  USING (
    (
      SELECT coalesce(current_setting('app.organisation', true), '') = ''
        OR current_setting('app.organisation', true) = 'system'
        AND current_setting('app.roles', true) = 'system'
    )
  );

GRANT SELECT, INSERT, UPDATE, DELETE ON inbox TO country_risk_app;
