-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

CREATE TABLE account (
  account_id uuid PRIMARY KEY,
  organisation text NOT NULL,
  roles text[] NOT NULL CONSTRAINT account_roles CHECK (cardinality(roles) > 0
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor']),
  sealed text NOT NULL,
  invited_organisation text NOT NULL,
  created_at timestamptz NOT NULL,
  signed_in_at timestamptz,
  ended_at timestamptz,
  ended_by text,
  renewed_at timestamptz
);
CREATE INDEX account_organisation ON account (organisation, account_id);
CREATE INDEX account_invited_organisation ON account (invited_organisation, account_id);

CREATE TABLE invitation (
  invitation_id uuid PRIMARY KEY,
  secret_hash bytea NOT NULL CONSTRAINT invitation_secret UNIQUE CHECK (octet_length(secret_hash) = 32),
  account_id uuid NOT NULL,
  renews boolean NOT NULL DEFAULT false,
  organisation text NOT NULL,
  roles text[] NOT NULL CONSTRAINT invitation_roles CHECK (cardinality(roles) > 0
    AND roles <@ ARRAY['partner-coordinator', 'partner-caseworker', 'representative', 'guardian', 'counsellor']),
  case_ref uuid,
  sealed text NOT NULL,
  invited_by text NOT NULL,
  invited_organisation text NOT NULL,
  invited_at timestamptz NOT NULL,
  expires_at timestamptz NOT NULL,
  needs_release boolean NOT NULL,
  released_by text,
  accepted_at timestamptz,
  revoked_at timestamptz,
  revoked_by text,
  invited_person text,
  CONSTRAINT invitation_released_by_another CHECK (released_by <> invited_by),
  CONSTRAINT invitation_released CHECK (accepted_at IS NULL OR NOT needs_release OR released_by IS NOT NULL),
  CONSTRAINT invitation_ended_once CHECK (accepted_at IS NULL OR revoked_at IS NULL)
);
CREATE INDEX invitation_organisation ON invitation (organisation, invitation_id);
CREATE INDEX invitation_invited_organisation ON invitation (invited_organisation, invitation_id);
CREATE UNIQUE INDEX invitation_account ON invitation (account_id) WHERE NOT renews;

CREATE TABLE passkey (
  credential_id text PRIMARY KEY,
  account_id uuid NOT NULL CONSTRAINT passkey_account REFERENCES account (account_id),
  public_key bytea NOT NULL,
  counter bigint NOT NULL,
  created_at timestamptz NOT NULL
);
CREATE INDEX passkey_account_id ON passkey (account_id);

CREATE TABLE authenticator (
  account_id uuid PRIMARY KEY CONSTRAINT authenticator_account REFERENCES account (account_id),
  key_hash bytea NOT NULL CONSTRAINT authenticator_key UNIQUE CHECK (octet_length(key_hash) = 32),
  sealed text NOT NULL,
  last_counter bigint NOT NULL,
  failures integer NOT NULL DEFAULT 0,
  locked_until timestamptz
);

CREATE TABLE recovery_code (
  code_hash bytea PRIMARY KEY CHECK (octet_length(code_hash) = 32),
  account_id uuid NOT NULL CONSTRAINT recovery_code_account REFERENCES account (account_id)
);
CREATE INDEX recovery_code_account_id ON recovery_code (account_id);

CREATE TABLE ceremony (
  ceremony_hash bytea PRIMARY KEY CHECK (octet_length(ceremony_hash) = 32),
  sealed text NOT NULL,
  expires_at timestamptz NOT NULL
);
CREATE INDEX ceremony_expires_at ON ceremony (expires_at);

CREATE TABLE signing_key (
  key_id text PRIMARY KEY,
  sealed text NOT NULL,
  created_at timestamptz NOT NULL,
  signs_from timestamptz NOT NULL
);

CREATE TABLE provider_record (
  model text NOT NULL,
  record_hash bytea NOT NULL,
  sealed text NOT NULL,
  uid_hash bytea,
  grant_hash bytea,
  account_hash bytea,
  consumed_at timestamptz,
  expires_at timestamptz,
  PRIMARY KEY (model, record_hash)
);
CREATE INDEX provider_record_uid ON provider_record (uid_hash) WHERE uid_hash IS NOT NULL;
CREATE INDEX provider_record_grant ON provider_record (grant_hash) WHERE grant_hash IS NOT NULL;
CREATE INDEX provider_record_account ON provider_record (account_hash) WHERE account_hash IS NOT NULL;
CREATE INDEX provider_record_expires_at ON provider_record (expires_at);

ALTER TABLE invitation ADD CONSTRAINT invitation_into_partner_released CHECK (renews OR needs_release
  OR NOT (organisation <> invited_organisation AND roles && ARRAY['partner-coordinator', 'partner-caseworker'])) NOT VALID;

REVOKE USAGE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO issuer_app;
