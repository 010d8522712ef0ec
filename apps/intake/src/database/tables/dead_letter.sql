ALTER TABLE dead_letter ENABLE ROW LEVEL SECURITY;
CREATE POLICY dead_letter_own ON dead_letter
  USING (
    (
      SELECT coalesce(current_setting('app.organisation', true), '') = ''
        OR current_setting('app.organisation', true) = 'system'
        AND current_setting('app.roles', true) = 'system'
    )
    OR (SELECT 'operator' = ANY (string_to_array(coalesce(current_setting('app.roles', true), ''), ',')))
  );

GRANT SELECT, INSERT, UPDATE, DELETE ON dead_letter TO intake_projections, intake_worker;
