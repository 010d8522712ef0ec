ALTER TABLE dead_letter_act ENABLE ROW LEVEL SECURITY;
CREATE POLICY dead_letter_act_own ON dead_letter_act
  USING (
    (
      SELECT coalesce(current_setting('app.organisation', true), '') = ''
        OR current_setting('app.organisation', true) = 'system'
        AND current_setting('app.roles', true) = 'system'
    )
    OR (SELECT 'operator' = ANY (string_to_array(coalesce(current_setting('app.roles', true), ''), ',')))
  );

GRANT SELECT, INSERT, UPDATE, DELETE ON dead_letter_act TO reintegration_partner_app;
