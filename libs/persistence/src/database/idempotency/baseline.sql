-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE idempotency_key (
  organisation text NOT NULL,
  user_id text NOT NULL,
  key text NOT NULL,
  request_digest text NOT NULL,
  answer jsonb NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now(),
  CONSTRAINT idempotency_key_once PRIMARY KEY (organisation, user_id, key)
);
CREATE INDEX idempotency_key_age ON idempotency_key (created_at);
