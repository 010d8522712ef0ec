-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE session (
  session_hash bytea PRIMARY KEY CONSTRAINT session_hash_length CHECK (length(session_hash) = 32),
  user_id text NOT NULL,
  issuer text NOT NULL,
  issuer_session text,
  sealed text NOT NULL,
  token_expires_at timestamptz NOT NULL,
  refreshing_until timestamptz,
  started_at timestamptz NOT NULL,
  last_seen_at timestamptz NOT NULL,
  ends_at timestamptz NOT NULL
);
CREATE INDEX session_user_id ON session (user_id);
CREATE INDEX session_issuer_session ON session (issuer, issuer_session) WHERE issuer_session IS NOT NULL;
CREATE INDEX session_ends_at ON session (ends_at);
CREATE INDEX session_last_seen_at ON session (last_seen_at);

CREATE TABLE sign_in (
  state_hash bytea PRIMARY KEY,
  browser_hash bytea NOT NULL,
  sealed text NOT NULL,
  expires_at timestamptz NOT NULL
);
CREATE INDEX sign_in_expires_at ON sign_in (expires_at);

CREATE TABLE sign_out (
  user_id text PRIMARY KEY,
  signed_out_at timestamptz NOT NULL
);

CREATE TABLE issuer_logout (
  name_hash bytea PRIMARY KEY,
  heard_at timestamptz NOT NULL
);
