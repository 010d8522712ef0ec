ALTER TABLE support_case
  ADD COLUMN safety_measures jsonb,
  ADD COLUMN measures_revision integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN support_case.safety_measures IS 'The services that the safety plan expects, as of measures_revision';
