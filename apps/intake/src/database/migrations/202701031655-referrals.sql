CREATE TABLE referral_mechanism (
  digest text PRIMARY KEY,
  description jsonb NOT NULL
);
COMMENT ON TABLE referral_mechanism IS 'Each description that a referral was opened under';

CREATE TABLE referral (
  referral_id uuid PRIMARY KEY,
  organisation text NOT NULL,
  mechanism text NOT NULL,
  mechanism_digest text NOT NULL REFERENCES referral_mechanism (digest),
  referred_by text NOT NULL,
  referrer_organisation text NOT NULL,
  referrer_kind text NOT NULL,
  referred_at timestamptz NOT NULL,
  state text NOT NULL DEFAULT 'referred',
  is_child boolean NOT NULL DEFAULT false,
  urgency text[] NOT NULL DEFAULT '{}',
  due_for text,
  due_at timestamptz,
  queue_at timestamptz NOT NULL GENERATED ALWAYS AS (
    coalesce(due_at, CASE WHEN due_for IS NULL THEN '9999-01-01Z'::timestamptz ELSE '9998-01-01Z'::timestamptz END)
  ) STORED,
  alerts text[] NOT NULL DEFAULT '{}',
  next_change_at timestamptz,
  closed_at timestamptz,
  erase_at timestamptz
);
COMMENT ON COLUMN referral.organisation IS 'The keeper. The columns from state on are derived from the records';
COMMENT ON COLUMN referral.queue_at IS 'Deadlines first, then work without a deadline, then files that wait for nothing';
CREATE INDEX referral_queue ON referral (organisation, queue_at, referral_id) WHERE closed_at IS NULL;
CREATE INDEX referral_queue_of_all ON referral (queue_at, referral_id) WHERE closed_at IS NULL;
CREATE INDEX referral_queue_by_state ON referral (organisation, state, queue_at, referral_id);
CREATE INDEX referral_number ON referral (((('x' || right(referral_id::text, 10))::bit(40)::bigint) % 1000000000000));
CREATE INDEX referral_of_referrer ON referral (referred_by, referral_id);
CREATE INDEX referral_next_change ON referral (next_change_at) WHERE next_change_at IS NOT NULL;
CREATE INDEX referral_to_erase ON referral (erase_at) WHERE erase_at IS NOT NULL;

CREATE TABLE referral_record (
  record_id uuid PRIMARY KEY,
  referral_id uuid NOT NULL REFERENCES referral (referral_id) ON DELETE CASCADE,
  position integer NOT NULL,
  kind text NOT NULL,
  facts jsonb NOT NULL,
  sealed bytea,
  readers text[] NOT NULL,
  recorded_by text NOT NULL,
  organisation text NOT NULL,
  role text NOT NULL,
  happened_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT referral_record_order UNIQUE (referral_id, position)
);
COMMENT ON COLUMN referral_record.facts IS 'Codes, dates and amounts. Names and free text are in sealed, encrypted with the key of the referral';

CREATE TABLE referral_access (
  referral_id uuid NOT NULL REFERENCES referral (referral_id) ON DELETE CASCADE,
  user_id text NOT NULL,
  role text NOT NULL CONSTRAINT referral_access_role CHECK (role IN ('representative', 'guardian', 'counsellor', 'identifier')),
  granted_by text NOT NULL,
  granted_at timestamptz NOT NULL,
  ended_at timestamptz,
  PRIMARY KEY (referral_id, user_id, role)
);
CREATE INDEX referral_access_of_user ON referral_access (user_id) WHERE ended_at IS NULL;

CREATE TABLE referral_token (
  token bigint NOT NULL,
  referral_id uuid NOT NULL REFERENCES referral (referral_id) ON DELETE CASCADE,
  identifying boolean NOT NULL,
  tentative boolean NOT NULL,
  PRIMARY KEY (token, referral_id)
);
CREATE INDEX referral_token_of_referral ON referral_token (referral_id);

CREATE TABLE referral_draft (
  draft_id uuid PRIMARY KEY,
  user_id text NOT NULL,
  organisation text NOT NULL,
  sealed bytea NOT NULL,
  saved_at timestamptz NOT NULL
);
CREATE INDEX referral_draft_of_user ON referral_draft (user_id);

CREATE TABLE referral_notification (
  notification_id uuid PRIMARY KEY,
  organisation text NOT NULL,
  mechanism text NOT NULL,
  quarter text NOT NULL,
  referrer_kind text NOT NULL,
  gender text,
  nationalities text[] NOT NULL,
  exploitation_types text[] NOT NULL
);
COMMENT ON TABLE referral_notification IS 'An adult declined a referral. It holds no name, day or referrer';
