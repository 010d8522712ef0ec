-- The analyst who first applied an import that lowers a level. It takes effect when another analyst applies it within 72 hours.
ALTER TABLE indicator_import
  ADD COLUMN requested_by text,
  ADD COLUMN requested_person text,
  ADD COLUMN requested_at timestamp with time zone,
  ADD CONSTRAINT indicator_import_requested CHECK ((requested_by IS NULL) = (requested_at IS NULL)),
  ADD CONSTRAINT indicator_import_by_second CHECK (applied_by <> requested_by);
CREATE INDEX indicator_import_waiting ON indicator_import (requested_at) WHERE status = 'previewed' AND requested_at IS NOT NULL;

-- The changes for which an alert to the second analyst (AL-114) is open.
CREATE TABLE second_analyst_alert (
  subject text NOT NULL,
  CONSTRAINT second_analyst_alert_pkey PRIMARY KEY (subject)
);
