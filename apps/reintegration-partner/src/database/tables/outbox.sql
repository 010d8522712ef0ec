ALTER TABLE outbox ENABLE ROW LEVEL SECURITY;
CREATE POLICY outbox_own ON outbox
  USING (
    (
      SELECT coalesce(current_setting('app.organisation', true), '') = ''
        OR current_setting('app.organisation', true) = 'system'
        AND current_setting('app.roles', true) = 'system'
    )
  );
CREATE POLICY outbox_say ON outbox FOR INSERT WITH CHECK (true);

GRANT SELECT, INSERT, UPDATE, DELETE ON outbox TO reintegration_partner_app;
