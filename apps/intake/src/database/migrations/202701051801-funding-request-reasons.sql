ALTER TABLE reintegration_funding_request ADD COLUMN sealed bytea, ADD COLUMN decline_sealed bytea;
COMMENT ON COLUMN reintegration_funding_request.sealed IS 'The partner''s reasons. Null if it gave none, or after erasure';
COMMENT ON COLUMN reintegration_funding_request.decline_sealed IS 'The reasons for declining, which the partner reads';
