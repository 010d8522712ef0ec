-- Only the service itself reads its sent messages, never a request on behalf of a user. Each service adds its own grants.
ALTER TABLE sent_message ENABLE ROW LEVEL SECURITY;
CREATE POLICY sent_message_own ON sent_message
  USING (
    (
      SELECT coalesce(current_setting('app.organisation', true), '') = ''
        OR current_setting('app.organisation', true) = 'system'
        AND current_setting('app.roles', true) = 'system'
    )
  );
