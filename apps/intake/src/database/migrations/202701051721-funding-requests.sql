CREATE TABLE reintegration_funding_request (
  request_id uuid PRIMARY KEY,
  position bigint GENERATED ALWAYS AS IDENTITY,
  plan_id uuid NOT NULL REFERENCES reintegration_plan (plan_id) ON DELETE CASCADE,
  ceiling bigint NOT NULL CONSTRAINT reintegration_funding_request_ceiling CHECK (ceiling > 0),
  currency text NOT NULL,
  state text NOT NULL DEFAULT 'open' CONSTRAINT reintegration_funding_request_state CHECK (state IN ('open', 'raised', 'declined')),
  recorded_by text NOT NULL,
  recorded_at timestamptz NOT NULL
);
CREATE INDEX reintegration_funding_request_of_plan ON reintegration_funding_request (plan_id, position);
COMMENT ON TABLE reintegration_funding_request IS 'A partner''s requests for a higher ceiling. Only the latest of a plan counts';

ALTER TABLE reintegration_claim ADD COLUMN decided_at timestamptz;
COMMENT ON COLUMN reintegration_claim.decided_at IS 'Null while the claim is undecided, and for decisions of release 0.3.0';
