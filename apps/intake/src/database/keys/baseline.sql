-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE case_key (
  return_id uuid PRIMARY KEY,
  kek text NOT NULL,
  wrapped bytea NOT NULL,
  created_at timestamptz NOT NULL,
  unclaimed_since timestamptz
);
COMMENT ON COLUMN case_key.kek IS 'Name of the key-encryption key that opens it, which is not in this database';
COMMENT ON COLUMN case_key.unclaimed_since IS 'No case of that id is known since then: its registration failed, or it was deleted';

CREATE TABLE store_secret (
  name text PRIMARY KEY,
  kek text NOT NULL,
  wrapped bytea NOT NULL
);
COMMENT ON TABLE store_secret IS 'Secrets of the whole store: what keys search tokens and rows of files that wait';

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO intake_keys_app;
