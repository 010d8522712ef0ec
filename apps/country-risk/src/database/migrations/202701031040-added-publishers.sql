-- A publisher that analysts added in the console. It supplies one indicator, whose values are in indicator_value.
CREATE TABLE added_publisher (
  publisher_id uuid PRIMARY KEY,
  indicator text NOT NULL UNIQUE,
  status text NOT NULL CONSTRAINT added_publisher_status CHECK (status IN ('proposed', 'active', 'withdrawn')),
  -- Dimension, direction, cut-offs and staleness. Profile versions hold a copy, so that reviews replay.
  rule jsonb NOT NULL,
  licence text NOT NULL,
  address text NOT NULL,
  -- Sheet, columns and country names as last chosen; they prefill the next edition.
  last_layout jsonb NOT NULL,
  -- Imported when the second analyst confirms.
  first_edition jsonb NOT NULL,
  proposed_at timestamptz NOT NULL,
  proposed_by text NOT NULL,
  proposed_person text,
  confirmed_at timestamptz,
  confirmed_by text,
  withdrawal_asked_at timestamptz,
  withdrawal_asked_by text,
  withdrawal_asked_person text,
  withdrawal_reason text,
  withdrawn_at timestamptz,
  withdrawn_by text,
  CONSTRAINT added_publisher_confirmed_by_second CHECK (
    confirmed_by <> proposed_by AND (status <> 'active' OR confirmed_by IS NOT NULL)),
  CONSTRAINT added_publisher_withdrawn CHECK ((status = 'withdrawn') = (withdrawn_by IS NOT NULL)),
  CONSTRAINT added_publisher_withdrawn_by_second CHECK (
    status <> 'withdrawn' OR confirmed_by IS NULL OR coalesce(withdrawal_asked_by <> withdrawn_by, false))
);

-- A file while an analyst chooses its sheet and columns. It is stored so that any replica can serve the next step.
CREATE TABLE publisher_upload (
  upload_id uuid PRIMARY KEY,
  content bytea NOT NULL,
  uploaded_at timestamptz NOT NULL,
  uploaded_by text NOT NULL
);
