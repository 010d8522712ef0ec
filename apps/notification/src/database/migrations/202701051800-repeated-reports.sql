ALTER TABLE alert ADD COLUMN reported_again_at timestamptz;
COMMENT ON COLUMN alert.reported_again_at IS 'The latest new report of the cause while the alert was open';
