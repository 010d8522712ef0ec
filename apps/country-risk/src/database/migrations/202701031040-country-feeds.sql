-- The schedule of each feed and the result of its last fetch.
CREATE TABLE feed_state (
  source text PRIMARY KEY,
  due_at timestamptz NOT NULL,
  -- Set while a replica fetches the feed. The lease ends at due_at.
  lease_id uuid,
  retry_after timestamptz,
  attempted_at timestamptz,
  succeeded_at timestamptz,
  failure text CONSTRAINT feed_state_failure CHECK (failure IN ('failed', 'empty', 'frozen')),
  failure_detail text,
  -- The part of the feed that lowers a level and waits for an analyst.
  waiting_import_id uuid REFERENCES indicator_import ON DELETE SET NULL,
  unassigned text[] NOT NULL
);

-- The pages of the last successful fetch, for conditional requests. Addresses may hold a token, so only their digest is stored.
CREATE TABLE feed_response (
  source text NOT NULL REFERENCES feed_state,
  address_digest text NOT NULL,
  etag text,
  last_modified text,
  body bytea NOT NULL,
  PRIMARY KEY (source, address_digest)
);
