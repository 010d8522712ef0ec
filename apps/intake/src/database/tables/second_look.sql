ALTER TABLE second_look ENABLE ROW LEVEL SECURITY;
CREATE POLICY second_look_for_nobody ON second_look TO intake_worker USING (current_setting('app.organisation', true) = 'system');

GRANT SELECT, UPDATE (begun_at) ON second_look TO intake_worker;
