-- When housekeeping first saw the record that owns the key. From then on, only proof of that record's erasure destroys the key.
ALTER TABLE case_key ADD COLUMN claimed_at timestamp with time zone;
