-- Rows of an update are applied by urgency, lowest first.
ALTER TABLE job_row ADD COLUMN urgency smallint NOT NULL DEFAULT 0;
CREATE INDEX job_row_updates ON job_row (job_id, urgency, row_number) WHERE sealed IS NOT NULL AND return_id IS NOT NULL;

-- The case that a refused row concerns. Its file number is looked up when the refusal is shown, so erasure leaves none behind.
ALTER TABLE job_refusal ADD COLUMN concerns uuid;
